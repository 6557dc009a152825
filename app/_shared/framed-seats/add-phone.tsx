import { useState } from "react";
import { joinOrigin, tunnelDownText, useJoinOrigins } from "../join/join-origins";
import { isLoopback } from "../join/join-url";
import { Address, QrCode } from "../join/qr-code";
import { Button } from "../ui/button";
import { Modal } from "../ui/modal";

export function AddPhoneButton({ code, className }: { readonly code: string; readonly className: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={className} onClick={() => setOpen(true)}>
        Add your phone
      </button>
      {isOpen && <PhoneCode code={code} onClose={() => setOpen(false)} />}
    </>
  );
}

function PhoneCode({ code, onClose }: { readonly code: string; readonly onClose: () => void }) {
  const origins = useJoinOrigins(code);
  const origin = joinOrigin(origins, null);
  const url = `${origin}/lab/${code}`;
  return (
    <Modal title="Add your phone" onClose={onClose}>
      {origins.isTunnelDown ? (
        <p className="mt-3">{tunnelDownText}</p>
      ) : (
        <div className="mt-3 flex flex-wrap items-center gap-5">
          <QrCode text={url} className="size-52 rounded-xl" />
          <div className="min-w-48 flex-1">
            <p>
              {isLoopback(origin)
                ? "This address only works on this computer. Connect it to a network that your phone can reach."
                : `Scan this${origin.startsWith("https:") ? "" : " on the same Wi-Fi"}. Your phone joins as one more site.`}
            </p>
            <Address url={url} className="mt-2 text-muted" />
          </div>
        </div>
      )}
      <form method="dialog" className="mt-4 text-right">
        <Button type="submit">Done</Button>
      </form>
    </Modal>
  );
}
