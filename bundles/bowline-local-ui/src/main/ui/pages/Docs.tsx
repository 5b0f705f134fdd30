import { useEffect, useState } from 'preact/hooks';
import type { Problem } from '../api';
import { unreachable, problem, problemOf, refused } from '../http';
import { Link } from '../parts/Link';
import { ProblemNotice } from '../parts/Notice';
import { follow } from '../router';
import { documents, useStore } from '../store';

/** A documentation page, rendered by the agent. Links between documents do not reload the page. */
export function Docs({ url }: { url: string }) {
  const [html, show] = useState('');
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(() => {
    fail(null);
    read(url).then(show, (error) => fail(problem(error)));
  }, [url]);
  const click = (event: MouseEvent) => {
    const link = (event.target as HTMLElement).closest('a');
    const path = link?.getAttribute('href') ?? '';
    if (path.startsWith('/docs/')) follow(event, path);
  };
  return (
    <div class="docs">
      <nav aria-label="Documents">
        {documents(useStore()).map((doc) => (
          <Link key={doc.url} href={`/docs/${doc.name}`} aria-current={doc.url === url ? 'page' : undefined}>
            {doc.title}
          </Link>
        ))}
      </nav>
      <ProblemNotice problem={failed} />
      {!failed && (
        <article class="card" onClick={click} dangerouslySetInnerHTML={{ __html: html }} />
      )}
    </div>
  );
}

async function read(url: string): Promise<string> {
  const response = await fetch(url).catch(() => {
    throw refused(unreachable());
  });
  if (!response.ok) throw refused(problemOf('', response.status));
  return response.text();
}
