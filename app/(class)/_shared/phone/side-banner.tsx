import { type Tone, toneClasses } from "@/app/_shared/phone/tone";

/** A jagged edge, anchored on the left. Wide enough for a laptop, and stretched on larger screens. */
const edgePath =
  "M-60-480H1605V151L1591 169 1559 160 1541 170 1522 142 1435 151 1427 165 1403 158 1390 165 1379 144 1331 136 1314 116 1269 128 1245 117 1223 149 1155 159 1138 181 1087 169 1060 182 1042 147 945 144 935 131 913 139 899 131 889 153 821 143 809 123 759 135 736 124 720 155 657 164 641 184 588 173 564 185 542 154 442 163 433 176 412 169 398 177 389 156 334 152 323 140 293 148 279 141 270 160 229 169 215 189 170 178 142 190 125 159 37 156 28 145 5 152-6 145-14 163-60 163Z";

/** Shows the unreachable side of a partition above a crack, in that side's colour. */
export function SideBanner({
  name,
  tone,
  children,
}: {
  readonly name: string;
  readonly tone: Tone;
  readonly children: string;
}) {
  return (
    <div
      className={`relative -mx-6 -mt-5 mb-1 h-[clamp(11.5rem,24dvh,12.5rem)] portrait:[@media(height<50rem)]:h-32 framed:hidden overflow-hidden wide:h-34 wide:-mx-10 wide:-mt-7 ${toneClasses[tone]}`}
    >
      <svg
        viewBox="0 0 1599 215"
        preserveAspectRatio="none"
        aria-hidden="true"
        className="absolute bottom-0 left-0 h-53.75 w-[99.9375rem] max-w-none min-w-full origin-bottom-left portrait:[@media(height<50rem)]:scale-60 wide:scale-y-60"
      >
        <path d={edgePath} transform="translate(6 22)" fill="var(--rift)" />
        <path d={edgePath} transform="translate(-6 -38)" fill="var(--ice-cliff)" />
        <path d={edgePath} transform="translate(-6 -48)" className="fill-canvas" />
      </svg>
      <p className="relative flex items-baseline justify-between gap-5 wide:justify-start px-6 pt-5 text-words text-text wide:px-10 wide:pt-7">
        <b className="text-lead font-[650] tracking-[-0.02em]">{name}</b>
        {children}
      </p>
    </div>
  );
}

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
