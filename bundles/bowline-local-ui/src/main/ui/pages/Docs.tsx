import { useEffect, useState } from 'preact/hooks';
import type { Problem } from '../api';
import { unreachable, problem, problemOf, refused } from '../http';
import { Field } from '../parts/Field';
import { Link } from '../parts/Link';
import { ProblemNotice } from '../parts/Notice';
import { follow } from '../router';
import { documents, useStore } from '../store';
import { RestReference, SettingsReference } from './References';

/** The number of characters that a search result shows on each side of the match. */
const CONTEXT = 80;

/** A documentation page, rendered by the agent. Links to other documents open without a reload. */
export function Docs({ name, url }: { name: string; url: string }) {
  const [html, show] = useState('');
  const [query, setQuery] = useState('');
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
  const all = documents(useStore());
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  return (
    <div class="docs">
      <div role="search">
        <Field label="Search the documentation" value={query} onInput={setQuery} />
      </div>
      {words.length > 0 ? (
        <SearchResults words={words} onOpen={() => setQuery('')} />
      ) : (
        <div class="docs-columns">
          <div>
            <ProblemNotice problem={failed} />
            {!failed && <article class="card" onClick={click} dangerouslySetInnerHTML={{ __html: html }} />}
            {name === 'rest-api' && <RestReference />}
            {name === 'settings-reference' && <SettingsReference />}
          </div>
          <nav aria-label="Documents">
            {all.map((doc) => (
              <Link key={doc.url} href={`/docs/${doc.name}`} aria-current={doc.url === url ? 'page' : undefined}>
                {doc.title}
              </Link>
            ))}
          </nav>
        </div>
      )}
    </div>
  );
}

/** Lists the documentation pages that contain every search word, across all installed modules, best match first. */
function SearchResults({ words, onOpen }: { words: string[]; onOpen: () => void }) {
  const all = documents(useStore());
  const [texts, setTexts] = useState<Record<string, string>>({});
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(() => {
    fail(null);
    all.forEach(({ url }) =>
      read(url).then(
        (html) => setTexts((loaded) => ({ ...loaded, [url]: plainText(html) })),
        (error) => fail(problem(error)),
      ),
    );
  }, [all.map(({ url }) => url).join()]);
  const results = all
    .map((doc) => ({ doc, score: score(doc.title, texts[doc.url] ?? '', words) }))
    .filter((result) => result.score > 0)
    .sort((a, b) => b.score - a.score);
  const complete = all.every(({ url }) => url in texts);
  return (
    <article class="card">
      <h1>Search results</h1>
      <ProblemNotice problem={failed} />
      <p role="status" class="hint">
        {complete || failed ? `Matching pages: ${results.length}` : 'Searching…'}
      </p>
      {results.map(({ doc }) => (
        <div key={doc.url}>
          <Link href={`/docs/${doc.name}`} onClick={onOpen}>
            {doc.title}
          </Link>
          <p class="hint">{excerpt(texts[doc.url] ?? '', words[0] ?? '')}</p>
        </div>
      ))}
    </article>
  );
}

/** Returns 0 unless the text contains every word. A match in the title counts as 100 matches in the text. */
function score(title: string, text: string, words: string[]): number {
  const lower = text.toLowerCase();
  if (!words.every((word) => lower.includes(word))) return 0;
  return words.reduce((sum, word) => sum + lower.split(word).length + (title.toLowerCase().includes(word) ? 100 : 0), 0);
}

function excerpt(text: string, word: string): string {
  const at = text.toLowerCase().indexOf(word);
  return `…${text.slice(Math.max(0, at - CONTEXT), at + word.length + CONTEXT)}…`;
}

/** Strips the tags first, so that the browser decodes the entities without loading any images. */
function plainText(html: string): string {
  const element = document.createElement('div');
  element.innerHTML = html.replace(/<[^>]*>/g, '');
  return (element.textContent ?? '').replace(/\s+/g, ' ');
}

async function read(url: string): Promise<string> {
  const response = await fetch(url).catch(() => {
    throw refused(unreachable());
  });
  if (!response.ok) throw refused(problemOf('', response.status));
  return response.text();
}
