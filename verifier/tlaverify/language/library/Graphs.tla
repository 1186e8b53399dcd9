------------------------------- MODULE Graphs -------------------------------
(* Directed graphs as records with the fields node (a set) and edge (a set    *)
(* of pairs of nodes).  An undirected graph has both directions of each edge. *)
EXTENDS Naturals, Sequences, FiniteSets, SequencesExt, Relation

IsDirectedGraph(G) ==
  /\ G = [node |-> G.node, edge |-> G.edge]
  /\ G.edge \subseteq (G.node \X G.node)

DirectedSubgraph(G) ==
  {H \in [node : SUBSET G.node, edge : SUBSET (G.node \X G.node)] :
     IsDirectedGraph(H) /\ H.edge \subseteq G.edge}

Transpose(G) == [edge |-> {<<e[2], e[1]>> : e \in G.edge}, node |-> G.node]

IsUndirectedGraph(G) ==
  /\ IsDirectedGraph(G)
  /\ \A e \in G.edge : <<e[2], e[1]>> \in G.edge

UndirectedSubgraph(G) == {H \in DirectedSubgraph(G) : IsUndirectedGraph(H)}

-----------------------------------------------------------------------------
(* Paths are the non-empty sequences of nodes along edges. *)
Path(G) ==
  {p \in Seq(G.node) :
     /\ p # << >>
     /\ \A i \in 1 .. (Len(p) - 1) : <<p[i], p[i + 1]>> \in G.edge}

SimplePath(G) == {p \in Path(G) : \A i, j \in 1 .. Len(p) : p[i] = p[j] => i = j}

AreConnectedIn(m, n, G) == \E p \in Path(G) : (p[1] = m) /\ (p[Len(p)] = n)

IsStronglyConnected(G) == \A m, n \in G.node : AreConnectedIn(m, n, G)

(* Whether two nodes are connected, for all pairs at once (Warshall). *)
ConnectionsIn(G) ==
  LET via[N \in SUBSET G.node] ==
        IF N = {}
        THEN [m, n \in G.node |-> m = n \/ <<m, n>> \in G.edge]
        ELSE LET u == CHOOSE v \in N : TRUE
                 less == via[N \ {u}]
             IN  [m, n \in G.node |-> less[m, n] \/ (less[m, u] /\ less[u, n])]
  IN  via[G.node]

-----------------------------------------------------------------------------
(* Trees; their edges point towards the root. *)
IsTreeWithRoot(G, r) ==
  /\ IsDirectedGraph(G)
  /\ r \in G.node
  /\ \A e \in G.edge : /\ e[1] # r
                       /\ \A f \in G.edge : (e[1] = f[1]) => (e = f)
  /\ \A n \in G.node : AreConnectedIn(n, r, G)

GraphUnion(G, H) == [node |-> G.node \cup H.node, edge |-> G.edge \cup H.edge]
IsBipartiteWithPartitions(G, U, V) ==
  /\ U \cap V = {}
  /\ G.node \subseteq U \cup V
  /\ \A e \in G.edge : (e[1] \in U /\ e[2] \in V) \/ (e[1] \in V /\ e[2] \in U)

(* A cycle: a loop, or two nodes that can reach each other. *)
HasCycle(G) ==
  \E m, n \in G.node :
    IF m = n THEN <<n, n>> \in G.edge ELSE ConnectionsIn(G)[m, n] /\ ConnectionsIn(G)[n, m]
IsDag(G) == IsDirectedGraph(G) /\ ~ HasCycle(G)

-----------------------------------------------------------------------------
(* Successors and predecessors. *)
Successors(G, n) == {m \in G.node : <<n, m>> \in G.edge}
Predecessors(G, n) == {m \in G.node : <<m, n>> \in G.edge}
AllSuccessors(G, S) == UNION {Successors(G, n) : n \in S}
AllPredecessors(G, S) == UNION {Predecessors(G, n) : n \in S}
OutDegree(G, n) == Cardinality(Successors(G, n))
InDegree(G, n) == Cardinality(Predecessors(G, n))
Leaves(G) == {n \in G.node : Successors(G, n) = {}}
Roots(G) == {n \in G.node : Predecessors(G, n) = {}}

(* The nodes that are reachable by one or more edges. *)
LOCAL Reaches(G) == TransitiveClosure([m, n \in G.node |-> <<m, n>> \in G.edge], G.node)
Descendants(G, n) == {m \in G.node : Reaches(G)[n, m]}
Ancestors(G, n) == {m \in G.node : Reaches(G)[m, n]}

EmptyGraph == [node |-> {}, edge |-> {}]

(* All graphs with the set of nodes S. *)
Graphs(S) == [node : {S}, edge : SUBSET (S \X S)]
=============================================================================
