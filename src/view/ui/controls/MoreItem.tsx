/** On a phone, a long menu begins with its common entries, and one entry unfolds the others. */
import { Menu } from "@base-ui/react/menu";
import { ChevronDown } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { useMedia } from "../useMedia.ts";
import { NARROW_WINDOW } from "../windows.ts";

/** Menu entries that a phone shows only after a press on "More". The first of them then has the focus. */
export function MoreItem({ children }: { readonly children: ReactNode }) {
  const isPhone = useMedia(NARROW_WINDOW);
  const [isUnfolded, setUnfolded] = useState(false);
  const rest = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isUnfolded) rest.current?.querySelector<HTMLElement>("[role^=menuitem]")?.focus();
  }, [isUnfolded]);
  if (!isPhone || isUnfolded) return <div ref={rest}>{children}</div>;
  return (
    <Menu.Item className="menu-item apart" closeOnClick={false} onClick={() => setUnfolded(true)}>
      More
      <ChevronDown size={16} aria-hidden="true" />
    </Menu.Item>
  );
}
