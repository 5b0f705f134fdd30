import { useState } from 'preact/hooks';
import { Dialog } from '../parts/Dialog';
import { Fact } from '../parts/Fact';
import { Icon } from '../parts/Icon';
import { Link } from '../parts/Link';
import { additionsTo, pagesOf } from '../registry';
import { usePath } from '../router';
import { documents, useStore } from '../store';

/** The Help button, which describes the current page and lists the equivalent commands. */
export function Help() {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="icon-button" aria-label="Help" onClick={() => setOpen(true)}>
        <Icon name="help" />
      </button>
      {open && <HelpDialog onClose={() => setOpen(false)} />}
    </>
  );
}

/** Combines the help for the page with the help for its cards and buttons. */
function HelpDialog({ onClose }: { onClose: () => void }) {
  const state = useStore();
  const path = usePath();
  const own = pagesOf(state).find((page) => page.path === path)?.help ?? {};
  const added = additionsTo(state, path, 'buttons').concat(additionsTo(state, path, 'cards'));
  const parts = [own].concat(added.map(({ help }) => help ?? {}));
  const commands = parts.flatMap((part) => Object.entries(part.commands ?? {}));
  const mainDoc = own.doc ?? 'quick-start';
  const otherDocs = documents(state).filter(({ name }) => name !== mainDoc && parts.some(({ doc }) => doc === name));
  return (
    <Dialog title="About this page" onClose={onClose}>
      {parts.map(({ about }) => about && <p>{about}</p>)}
      {commands.length > 0 && (
        <p>
          You can also run these commands in the <code>bowline</code> shell on this host:
        </p>
      )}
      <dl class="facts">
        {commands.map(([command, description]) => <Fact name={<code>{command}</code>}>{description}</Fact>)}
      </dl>
      <p class="hint">
        Add <code>--help</code> to a command for details. For scripts, use the{' '}
        <Link href="/docs/rest-api" onClick={onClose}>
          REST API
        </Link>
        .
      </p>
      {[{ name: mainDoc, title: 'Read the documentation' }].concat(otherDocs).map(({ name, title }) => (
        <p>
          <Link href={`/docs/${name}`} onClick={onClose}>
            {title}
          </Link>
        </p>
      ))}
    </Dialog>
  );
}
