/** The REST API's response types. `ApiTypes` generates them from the agent's Java records when the tests run. */
import type {
  AuditEvent,
  ItemList,
  Operation as AnyOperation,
  SyncRow,
  Unsynced,
} from 'rest';

export type {
  AccountsNewToken as NewApiToken,
  AccountsSessionRow as OpenSession,
  AccountsTokenRow as ApiToken,
  AccountsUserRow as User,
  Actor,
  AsideView as Aside,
  AuditLine,
  AuditSearchResult as AuditPage,
  AuditVerdict,
  CatalogShortage as Shortage,
  ContentItem,
  ContentPage,
  HostContentStatus as Holding,
  HostName,
  HostRow,
  HostRowCell as Cell,
  ImagesImageSharing as ImageSharing,
  LeaderChallenge as Challenge,
  LeaderJoining as Joining,
  LeaderView as Leader,
  LinkOperation,
  LinkPreview,
  LinkPreviewCheck as Check,
  LinkView as Link,
  ItemList as Items,
  Operation,
  OperationStep,
  Plan,
  PlanChange,
  Problem,
  ReachabilityCheck as HostCheck,
  Reason,
  SessionView as Session,
  SetAsideItem as AsideItem,
  SetAsideRow as AsideRow,
  SetupView as Setup,
  SiteCertificateView as ServedCertificate,
  SiteCheckFinding as SiteProblem,
  SyncRow,
  TokenView as Token,
  Unpacked,
  UploadRow as OpenUpload,
} from 'rest';

export type OperationStatus = AnyOperation['status'];
export type Outcome = AuditEvent['outcome'];

/** The sync status of each content item on each host. With `brief`, synced entries are omitted. */
export type Sync = ItemList<SyncRow> & Partial<Unsynced>;
