----------------------- MODULE AlternatingBitLiveness -----------------------
(***************************************************************************)
(* The alternating bit protocol delivers each value.  Receiving needs      *)
(* strong fairness, because a loss may empty the channel again and again.  *)
(***************************************************************************)
EXTENDS AlternatingBit

FairSpec == /\ Spec
            /\ WF_vars(Send) /\ WF_vars(Acknowledge)
            /\ SF_vars(Receive) /\ SF_vars(Proceed)

Delivery == \A d \in Data, b \in {0, 1} :
              (sending = d /\ sendBit = b) ~> (received = d /\ receiveBit = b)

ShortChannels == Len(data) <= 2 /\ Len(acks) <= 2
=============================================================================
