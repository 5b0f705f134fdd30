import type { AnchorHTMLAttributes } from 'preact';
import { follow } from '../router';

type Props = Omit<AnchorHTMLAttributes<HTMLAnchorElement>, 'onClick'> & { href: string; onClick?: () => void };

/** A link that opens another page of the Local UI without a reload. */
export function Link(props: Props) {
  const click = (event: MouseEvent) => {
    props.onClick?.();
    follow(event, props.href);
  };
  return <a {...props} onClick={click} />;
}
