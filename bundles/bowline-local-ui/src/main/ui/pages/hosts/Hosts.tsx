import { useState } from 'preact/hooks';
import { DialogButton } from '../../parts/Dialog';
import { PageHead } from '../../parts/PageHead';
import { needsRole, leaderOf, groupRole, useStore } from '../../store';
import { AsideCard } from './AsideCard';
import { Challenged } from './Challenged';
import { UnlinkThisHost } from './HostActions';
import { HostTable } from './HostTable';
import { JoiningNow } from './JoiningNow';
import { LeaderLost } from './LeaderLost';
import { LinkDialog } from './LinkDialog';
import { PastLinks } from './PastLinks';
import { Standalone } from './Standalone';
import { TokenCard } from './TokenCard';

const INTRO = {
  standalone: 'This host knows no other host yet. Lead a group, or join one.',
  leader: 'This host leads: it makes the tokens, and what is uploaded here reaches every host.',
  follower: 'The table is the same on every host of the group.',
};

export function Hosts() {
  const state = useStore();
  const where = groupRole(state);
  const leader = leaderOf(state);
  const [linking, setLinking] = useState(false);
  const linkedTo = where === 'follower' && !leader?.self && (
    <>
      Linked to <strong>{leader?.name ?? 'its leader'}</strong>
      {leader && <> ({leader.addresses[0]})</>}.{' '}
    </>
  );
  return (
    <>
      <PageHead title="Linked Edge Hosts" lead={[linkedTo, INTRO[where]]}>
        {where === 'follower' && <UnlinkButton />}
      </PageHead>
      {where === 'standalone' && <Standalone onLink={() => setLinking(true)} />}
      {where !== 'standalone' && <LeaderLost onFind={() => setLinking(true)} />}
      {where === 'leader' && <Challenged />}
      {where === 'leader' && <TokenCard />}
      {where === 'leader' && <JoiningNow />}
      <HostTable title={where === 'standalone' ? 'This host' : 'Hosts'} />
      <AsideCard />
      <PastLinks />
      {/* Here, so that it lives on while the host becomes a follower. */}
      {linking && <LinkDialog onClose={() => setLinking(false)} />}
    </>
  );
}

function UnlinkButton() {
  const state = useStore();
  const closed = needsRole(state, 'operator') ?? state.link?.cannotUnlink;
  return (
    <DialogButton icon="unlink" reason={closed} dialog={(close) => <UnlinkThisHost onClose={close} />}>
      Unlink
    </DialogButton>
  );
}
