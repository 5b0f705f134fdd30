/**
 * What the REST API answers. The types are made from the agent's records when tests run; `ApiTypes` lists the records.
 */
import type {
  ActionPlan,
  AuditEvent,
  ClusterPlan,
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
  Problem,
  ReachabilityCheck as HostCheck,
  Reason,
  SessionView as Session,
  SetAsideItem as AsideItem,
  SetAsideRow as AsideRow,
  SetupView as Setup,
  SiteCertificateView as ServedCertificate,
  SyncRow,
  TokenView as Token,
  Unpacked,
  UploadRow as OpenUpload,
} from 'rest';

export type OperationStatus = AnyOperation['status'];
export type Outcome = AuditEvent['outcome'];

/** What an action would do, before Confirm. Only plans of the cluster have warnings, and all that is missing. */
export type Plan = Omit<ActionPlan, 'action'> & Partial<Pick<ClusterPlan, 'warnings' | 'missing'>>;

/** The matrix of content; with `brief`, each of those hosts holds all digests without a row. */
export type Sync = ItemList<SyncRow> & Partial<Unsynced>;
