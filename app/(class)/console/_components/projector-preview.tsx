/** What the room sees: the projector's own page, which has no key when it is framed. */
export function ProjectorPreview({ url }: { readonly url: string }) {
  return (
    <div inert className="min-w-0 max-lg:aspect-video lg:flex-1 [container-type:size]">
      <div className="relative aspect-video w-[min(100cqw,100cqh*16/9)] overflow-clip rounded-2xl border-2 border-text">
        {/* It is laid out larger and scaled down, because browsers enforce a minimum font size. */}
        <iframe
          src={url}
          title="Projector"
          className="absolute size-[300%] origin-top-left scale-[calc(1/3)]"
        />
      </div>
    </div>
  );
}
