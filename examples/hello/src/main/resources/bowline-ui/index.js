import { h, Button, Card, Field, PageHead, ProblemNotice, post, useAction, useRole, useState } from 'bowline';

function HelloPage() {
  const [host, setHost] = useState('');
  const [reply, setReply] = useState('');
  const [busy, problem, greet] = useAction(() => {
    setReply('');
    return post(`/hello/${encodeURIComponent(host)}`).then((greeting) => setReply(greeting.text));
  });
  const reason = useRole('operator') ?? (host ? null : 'Enter the name of a host.');
  return [
    h(PageHead, { title: 'Hello' }),
    h(Card, { title: 'Greet another host' },
      h(Field, { label: 'Host', value: host, onInput: setHost }),
      h('p', null, h(Button, { kind: 'primary', onClick: greet, busy, reason }, 'Greet')),
      h(ProblemNotice, { problem }),
      h('p', { role: 'status' }, reply)),
  ];
}

export default {
  pages: [{ path: '/hello', title: 'Hello', icon: 'flag', component: HelloPage, help: { doc: 'hello' } }],
};
