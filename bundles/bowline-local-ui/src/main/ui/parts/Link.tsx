import type { AnchorHTMLAttributes } from 'preact';
import { follow } from '../router';

/** A link to another page of the Local UI, which opens without a reload. */
export function Link(props: AnchorHTMLAttributes<HTMLAnchorElement> & { href: string }) {
  return <a {...props} onClick={(event) => follow(event, props.href)} />;
}
