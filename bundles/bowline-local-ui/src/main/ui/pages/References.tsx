import type { Setting } from '../config';
import { useGet } from '../hooks';
import { ProblemNotice } from '../parts/Notice';

interface OpenApi {
  paths: Record<string, Record<string, { summary: string; 'x-bowline-role': string }>>;
}

/** The routes of the running agent, read from its OpenAPI document. */
export function RestReference() {
  const [api, failed] = useGet<OpenApi>('/openapi.json');
  const rows = Object.entries(api?.paths ?? {}).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, route]) => [
      `${method.toUpperCase()} ${path}`,
      route['x-bowline-role'],
      route.summary,
    ]),
  );
  return (
    <article class="card">
      <h2>Routes on this host</h2>
      <ProblemNotice problem={failed} />
      <ReferenceTable columns={['Route', 'Role', 'Description']} rows={rows} />
    </article>
  );
}

/** The settings of the running agent, read from the forms that its modules provide. */
export function SettingsReference() {
  const [settings, failed] = useGet<{ items: Setting[] }>('/config');
  return (
    <article class="card">
      <ProblemNotice problem={failed} />
      {settings?.items.map(({ pid, name, help, scope, fields }) => (
        <>
          <h2>
            {name} (<code>{pid}</code>)
          </h2>
          <p>
            {help} Scope: {scope}.
          </p>
          <ReferenceTable
            columns={['Field', 'Default', 'Description']}
            rows={fields.map((field) => [field.id, field.defaults.join(', '), `${field.name}. ${field.help}`])}
          />
        </>
      ))}
    </article>
  );
}

/** A table in which the first cell of each row is formatted as code. */
function ReferenceTable({ columns, rows }: { columns: string[]; rows: string[][] }) {
  return (
    <table>
      <thead>
        <tr>{columns.map((column) => <th scope="col">{column}</th>)}</tr>
      </thead>
      <tbody>
        {rows.map((cells) => (
          <tr>{cells.map((cell, index) => <td>{index === 0 ? <code>{cell}</code> : cell}</td>)}</tr>
        ))}
      </tbody>
    </table>
  );
}
