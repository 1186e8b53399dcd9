------------------------------ MODULE GraphViz ------------------------------
(* Graphs as text in the language of Graphviz.  The text is a function of the *)
(* graph and of the labels of its nodes (VL) and edges (EL).                  *)
DotDiGraph(G, VL(_), EL(_)) ==
  LET what == <<G, [v \in G.node |-> VL(v)], [e \in G.edge |-> EL(e)]>>
  IN  (CHOOSE f \in [{what} -> STRING] : TRUE)[what]
=============================================================================
