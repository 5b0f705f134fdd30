import { useEffect, useState } from 'preact/hooks';
import type { Problem } from '../api';
import { away, problem, problemOf, refused } from '../http';
import { ProblemNotice } from '../parts/Notice';
import { follow } from '../router';

/** The documents in `docs/`, in the order of the README. */
export const DOCS: Record<string, string> = {
  operating: 'Operating',
  configuration: 'Configuration',
  users: 'Users',
  images: 'Images',
  workloads: 'Workloads',
  containers: 'Containers',
  providers: 'Providers',
  updates: 'Updates',
  monitoring: 'Monitoring',
  backup: 'Backup',
  plugins: 'Plug-ins',
  architecture: 'Architecture',
  limits: 'Limits',
  testing: 'Tests',
  measurements: 'Measurements',
};

/** One document, as the build has rendered it; links between documents stay inside the page. */
export function Docs({ name }: { name: string }) {
  const [html, show] = useState('');
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(() => {
    fail(null);
    read(name).then(show, (error) => fail(problem(error)));
  }, [name]);
  const click = (event: MouseEvent) => {
    const link = (event.target as HTMLElement).closest('a');
    const path = link?.getAttribute('href') ?? '';
    if (path.startsWith('/docs/')) follow(event, path);
  };
  return (
    <div class="docs">
      <nav aria-label="Documents">
        {Object.entries(DOCS).map(([key, title]) => (
          <a
            key={key}
            href={`/docs/${key}`}
            aria-current={key === name ? 'page' : undefined}
            onClick={(event) => follow(event, `/docs/${key}`)}
          >
            {title}
          </a>
        ))}
      </nav>
      <ProblemNotice problem={failed} />
      {!failed && (
        <article class="card" onClick={click} dangerouslySetInnerHTML={{ __html: html }} />
      )}
    </div>
  );
}

async function read(name: string): Promise<string> {
  const answer = await fetch(`/docs/${name}.html`).catch(() => {
    throw refused(away());
  });
  if (!answer.ok) throw refused(problemOf('', answer.status));
  return answer.text();
}
