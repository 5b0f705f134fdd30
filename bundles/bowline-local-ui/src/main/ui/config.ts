import type { Setting, SettingHostStatus } from 'rest';

export type {
  Setting,
  SettingChange,
  SettingChangeFieldChange as FieldChange,
  SettingField,
  SettingHostStatus as OnHost,
  StaleSetting,
} from 'rest';

export type Scope = Setting['scope'];
export type HostState = SettingHostStatus['state'];

/** Values by field. Secrets are masked. */
export type Values = Record<string, string[] | undefined>;

/** Returns the values of a setting's field, or an empty list while the settings module is unavailable. */
export function valuesOf(all: Setting[] | null, pid: string, field: string): string[] {
  const found = (all ?? []).find((setting) => setting.pid === pid);
  return found ? (found.values[field] ?? []) : [];
}
