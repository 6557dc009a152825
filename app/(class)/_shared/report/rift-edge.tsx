/** A jagged edge, anchored on the left. Wide enough for a laptop, and stretched on larger screens. */
const edgePath =
  "M-60-480H1605V151L1591 169 1559 160 1541 170 1522 142 1435 151 1427 165 1403 158 1390 165 1379 144 1331 136 1314 116 1269 128 1245 117 1223 149 1155 159 1138 181 1087 169 1060 182 1042 147 945 144 935 131 913 139 899 131 889 153 821 143 809 123 759 135 736 124 720 155 657 164 641 184 588 173 564 185 542 154 442 163 433 176 412 169 398 177 389 156 334 152 323 140 293 148 279 141 270 160 229 169 215 189 170 178 142 190 125 159 37 156 28 145 5 152-6 145-14 163-60 163Z";

/** A decorative crack for the bottom of a page header. */
export function RiftEdge({ className }: { readonly className: string }) {
  return (
    <svg
      viewBox="0 104 1605 124"
      preserveAspectRatio="xMinYMin slice"
      aria-hidden="true"
      className={className}
    >
      <g transform="translate(0 -8)">
        <path d={edgePath} transform="translate(12 36)" fill="var(--rift)" />
        <path d={edgePath} transform="translate(-8 13)" fill="var(--ice-cliff)" />
        <path d={edgePath} transform="translate(-8 0)" fill="var(--ice)" />
      </g>
    </svg>
  );
}
