import { Notice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { useStore } from '../../store';
import { ApiTokens } from './ApiTokens';
import { Certificate } from './Certificate';
import { Sessions } from './Sessions';
import { Users } from './Users';

/** The Access page: users, sessions, API tokens and the HTTPS certificate. */
export function Access() {
  const { session } = useStore();
  return (
    <>
      <PageHead title="Access" lead="Manage this host’s users, sessions, API tokens and HTTPS certificate." />
      {session?.role === 'admin' ? (
        <>
          <Users />
          <Sessions />
          <ApiTokens />
          <Certificate />
        </>
      ) : (
        <Notice kind="info">
          Only admins can view and change these settings. To change your own password, open the user
          menu in the upper-right corner.
        </Notice>
      )}
    </>
  );
}
