-------------------------------- MODULE SVG ---------------------------------
(* Pictures as values.  An element is a record of its name, attributes,      *)
(* children and text.  Attributes from the caller do not replace the         *)
(* element's own ones.                                                       *)
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
LOCAL INSTANCE IOUtils

LOCAL Text_(what) == (CHOOSE f \in [{what} -> STRING] : TRUE)[what]

SVGElem(_name, _attrs, _children, _innerText) ==
  [name |-> _name, attrs |-> _attrs, children |-> _children, innerText |-> _innerText]

Line(x1, y1, x2, y2, attrs) ==
  SVGElem("line",
    [x1 |-> ToString(x1), y1 |-> ToString(y1), x2 |-> ToString(x2), y2 |-> ToString(y2)] @@ attrs,
    << >>, "")

Circle(cx, cy, r, attrs) ==
  SVGElem("circle", [cx |-> ToString(cx), cy |-> ToString(cy), r |-> ToString(r)] @@ attrs, << >>, "")

Rect(x, y, w, h, attrs) ==
  SVGElem("rect",
    [x |-> ToString(x), y |-> ToString(y), width |-> ToString(w), height |-> ToString(h)] @@ attrs,
    << >>, "")

Text(x, y, text, attrs) ==
  SVGElem("text", [x |-> ToString(x), y |-> ToString(y)] @@ attrs, << >>, text)

Image(x, y, width, height, href, attrs) ==
  SVGElem("image",
    ("xlink:href" :> href) @@
      [x |-> ToString(x), y |-> ToString(y), width |-> ToString(width), height |-> ToString(height)] @@
      attrs,
    << >>, "")

Group(children, attrs) == SVGElem("g", attrs, children, "")
Svg(children, attrs) == SVGElem("svg", attrs, children, "")

SVGDoc(children, vbX, vbY, vbW, vbH, attrs) ==
  LET box == ToString(vbX) \o " " \o ToString(vbY) \o " " \o ToString(vbW) \o " " \o ToString(vbH)
  IN  Svg(<<children>>,
          ("xmlns" :> "http://www.w3.org/2000/svg") @@
            ("xmlns:xlink" :> "http://www.w3.org/1999/xlink") @@ ("viewBox" :> box) @@ attrs)

SVGElemToString(elem) == Text_(elem)

(* The positions of nodes, which the model checker's layout determines. *)
NodeOfRingNetwork(cx, cy, r, n, m) ==
  (CHOOSE f \in [{<<cx, cy, r, n, m>>} -> [x : Int, y : Int]] : TRUE)[<<cx, cy, r, n, m>>]
NodesOfDirectedMultiGraph(nodes, edges, options) ==
  LET what == <<nodes, edges, options>>
  IN  (CHOOSE f \in [{what} -> [nodes -> [x : Int, y : Int]]] : TRUE)[what]

PointOnLine(from, to, segment) ==
  [x |-> from.x + ((to.x - from.x) \div segment), y |-> from.y + ((to.y - from.y) \div segment)]

SVGSerialize(svg, frameNamePrefix, frameNumber) ==
  Serialize(SVGElemToString(svg), frameNamePrefix \o zeroPadN(frameNumber, 3) \o ".svg",
            [format |-> "TXT", charset |-> "UTF-8",
             openOptions |-> <<"WRITE", "CREATE", "TRUNCATE_EXISTING">>])
=============================================================================
