import { render } from 'preact';
import { useEffect } from 'preact/hooks';
import { Frame } from './frame/Frame';
import { begin } from './live';
import { WaitingForHost } from './pages/WaitingForHost';
import { CORE } from './pages/core';
import { Docs } from './pages/Docs';
import { NotFound } from './pages/NotFound';
import { Setup } from './pages/Setup';
import { SignIn } from './pages/SignIn';
import { Notice, Loading } from './parts/Notice';
import { Additions, hidden, pagesOf, register } from './registry';
import { usePath } from './router';
import { documents, uiModules, useStore, type State } from './store';
import { follow } from './theme';
import './index.css';

export * from './bowline'; // index.html maps the name `bowline` to this script

const LOADING = <Loading text="Loading" />;

function App() {
  const state = useStore();
  const { phase, host, loaded } = state;
  const path = usePath();
  const { title, content } = route(state, path);
  useEffect(() => {
    document.title = `${phase === 'ready' ? title : 'Sign in'} · ${host?.name ?? 'Bowline'}`;
  }, [phase, title, host]);
  if (phase === 'setup') return <Setup />;
  if (phase === 'sign-in') return <SignIn />;
  if (phase === 'unavailable') return <WaitingForHost />;
  if (phase === 'loading') return null;
  return <Frame>{loaded ? content : LOADING}</Frame>;
}

function route(state: State, path: string) {
  const page = pagesOf(state).find((one) => one.path === path);
  if (page) {
    const denied = hidden(state, page);
    const content = [<page.component />, <Additions page={path} kind="cards" />];
    return { title: page.title, content: denied ? <Notice kind="info">{denied}</Notice> : content };
  }
  const doc = documents(state).find(({ name }) => path === `/docs/${name}`);
  if (doc) return { title: doc.title, content: <Docs name={doc.name} url={doc.url} /> };
  const complete = uiModules(state)?.every(({ script }) => !script || script in state.extensions);
  return complete ? { title: 'Not found', content: <NotFound /> } : { title: 'Loading', content: LOADING };
}

follow();
register('core', 'org.bowline.local.ui', CORE);
render(<App />, document.getElementById('app')!);
void begin(); // an effect would wait for the first frame
