import { render } from 'preact';
import { useEffect } from 'preact/hooks';
import { Frame } from './frame/Frame';
import { begin } from './live';
import { Away } from './pages/Away';
import { Access } from './pages/access/Access';
import { Activity } from './pages/activity/Activity';
import { Cluster } from './pages/cluster/Cluster';
import { Configuration } from './pages/config/Configuration';
import { Content } from './pages/content/Content';
import { Diagnostics } from './pages/diagnostics/Diagnostics';
import { Docs, DOCS } from './pages/Docs';
import { Hosts } from './pages/hosts/Hosts';
import { NotFound } from './pages/NotFound';
import { Overview } from './pages/Overview';
import { Setup } from './pages/Setup';
import { SignIn } from './pages/SignIn';
import { Updates } from './pages/updates/Updates';
import { usePath } from './router';
import { useStore } from './store';
import { follow } from './theme';

const TITLES: Record<string, string> = {
  '/': 'Overview',
  '/hosts': 'Linked Edge Hosts',
  '/content': 'Content',
  '/cluster': 'Cluster',
  '/updates': 'Updates',
  '/config': 'Configuration',
  '/access': 'Access',
  '/activity': 'Activity',
  '/diagnostics': 'Diagnostics',
};

function App() {
  const { phase, host, loaded } = useStore();
  const path = usePath();
  useEffect(() => void begin(), []);
  useEffect(() => {
    const known = TITLES[path] ?? DOCS[path.replace(/^\/docs\//, '')] ?? 'Not found';
    const page = phase === 'ready' ? known : 'Sign in';
    document.title = `${page} · ${host?.name ?? 'Bowline'}`;
  }, [phase, path, host]);
  if (phase === 'setup') return <Setup />;
  if (phase === 'sign-in') return <SignIn />;
  if (phase === 'away') return <Away />;
  if (phase === 'loading') return null;
  return <Frame>{loaded ? <Page path={path} /> : <Loading />}</Frame>;
}

function Page({ path }: { path: string }) {
  if (path === '/') return <Overview />;
  if (path === '/hosts') return <Hosts />;
  if (path === '/content') return <Content />;
  if (path === '/cluster') return <Cluster />;
  if (path === '/updates') return <Updates />;
  if (path === '/config') return <Configuration />;
  if (path === '/access') return <Access />;
  if (path === '/activity') return <Activity />;
  if (path === '/diagnostics') return <Diagnostics />;
  const doc = path.replace(/^\/docs\//, '');
  if (doc in DOCS) return <Docs name={doc} />;
  return <NotFound />;
}

function Loading() {
  return (
    <p class="loading" role="status">
      Reading the state of this host …
    </p>
  );
}

follow();
render(<App />, document.getElementById('app')!);
