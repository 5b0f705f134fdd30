import { Notice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { useStore } from '../../store';
import { ApiTokens } from './ApiTokens';
import { Certificate } from './Certificate';
import { Sessions } from './Sessions';
import { Users } from './Users';

/** Who may use this host. */
export function Access() {
  const { session } = useStore();
  return (
    <>
      <PageHead
        title="Access"
        lead="Who may use the Local UI and the REST API of this host, and the certificate that they see."
      />
      {session?.role === 'admin' ? (
        <>
          <Users />
          <Sessions />
          <ApiTokens />
          <Certificate />
        </>
      ) : (
        <Notice kind="info">
          Only an admin sees and changes this. To change your own password, open the user menu at the
          upper right.
        </Notice>
      )}
    </>
  );
}
