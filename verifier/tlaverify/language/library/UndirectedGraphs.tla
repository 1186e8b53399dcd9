-------------------------- MODULE UndirectedGraphs --------------------------
(* Undirected graphs as records with the fields node (a set) and edge (a set *)
(* of sets {a, b} of nodes; {a} is a loop).                                  *)
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences

IsUndirectedGraph(G) ==
  /\ G = [node |-> G.node, edge |-> G.edge]
  /\ \A e \in G.edge : \E a, b \in G.node : e = {a, b}

IsLoopFreeUndirectedGraph(G) ==
  /\ G = [node |-> G.node, edge |-> G.edge]
  /\ \A e \in G.edge : \E a, b \in G.node : a # b /\ e = {a, b}

UndirectedSubgraph(G) ==
  {H \in [node : SUBSET G.node, edge : SUBSET G.edge] : IsUndirectedGraph(H)}

-----------------------------------------------------------------------------
(* Paths are the non-empty sequences of nodes along edges. *)
Path(G) ==
  {p \in Seq(G.node) : p # << >> /\ \A i \in 1 .. Len(p) - 1 : {p[i], p[i + 1]} \in G.edge}

SimplePath(G) == {p \in Path(G) : \A i, j \in 1 .. Len(p) : p[i] = p[j] => i = j}

AreConnectedIn(m, n, G) == \E p \in Path(G) : (p[1] = m) /\ (p[Len(p)] = n)

(* The connected components: the maximal non-empty connected sets of nodes. *)
ConnectedComponents(G) ==
  LET within(S) == [node |-> S, edge |-> {e \in G.edge : e \subseteq S}]
      connected == {S \in SUBSET G.node : S # {} /\ \A m, n \in S : AreConnectedIn(m, n, within(S))}
  IN  {S \in connected : \A T \in connected : S \subseteq T => S = T}

IsStronglyConnected(G) == ConnectedComponents(G) = {G.node}

(* All graphs with the set of nodes S. *)
UndirectedGraphs(S) == [node : {S}, edge : SUBSET {{a, b} : a, b \in S}]
=============================================================================
