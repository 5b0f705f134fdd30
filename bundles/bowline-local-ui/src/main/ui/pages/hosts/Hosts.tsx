import { useState } from 'preact/hooks';
import { DialogButton } from '../../parts/Dialog';
import { PageHead } from '../../parts/PageHead';
import { needsRole, leaderOf, groupRole, useStore } from '../../store';
import { GroupAdminPrompt } from '../access/Users';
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
  standalone: 'This host is not linked to any other host.',
  leader: 'This host is a leader. It generates tokens and syncs uploaded content to every linked host.',
  follower: 'This host is a follower.',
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
      <GroupAdminPrompt />
      <AsideCard />
      <PastLinks />
      {/* Rendered here so that the dialog stays open when the host becomes a follower. */}
      {linking && <LinkDialog onClose={() => setLinking(false)} />}
    </>
  );
}

function UnlinkButton() {
  const state = useStore();
  const blocked = needsRole(state, 'operator') ?? state.link?.cannotUnlink;
  return (
    <DialogButton icon="unlink" reason={blocked} dialog={(close) => <UnlinkThisHost onClose={close} />}>
      Unlink
    </DialogButton>
  );
}
