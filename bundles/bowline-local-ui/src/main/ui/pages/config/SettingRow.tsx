import type { Setting, SettingField } from '../../config';
import { Button } from '../../parts/Button';
import { Chip } from '../../parts/Chip';
import { Fact } from '../../parts/Fact';
import { useStore } from '../../store';
import { missingRole } from './actions';
import { HostStates } from './HostStates';
import { Texts } from './Texts';

interface Props {
  setting: Setting;
  onChange: () => void;
}

/** Returns the text that the form shows for a value, such as "Yes" for true. */
const nameOf = (field: SettingField, value: string) => field.options.find((one) => one.value === value)?.name ?? value;

/** Shows a setting's values and the hosts on which they are applied. */
export function SettingRow({ setting, onChange }: Props) {
  const state = useStore();
  const shown = setting.fields.filter((field) => setting.values[field.id]?.length);
  return (
    <li class="setting" id={setting.pid}>
      <div class="setting-name">
        <h3>{setting.name}</h3>
        <p class="hint">{setting.help}</p>
      </div>
      {shown.length === 0 && <p class="nothing">Not set</p>}
      {shown.length > 0 && (
        <dl class="facts">
          {shown.map((field) => (
            <Fact name={field.name}>
              <Texts values={(setting.values[field.id] ?? []).map((value) => nameOf(field, value))} />
            </Fact>
          ))}
        </dl>
      )}
      {setting.revision === 0 ? (
        <div>{shown.length > 0 && <Chip tone="calm" text="Default" />}</div>
      ) : (
        <HostStates setting={setting} />
      )}
      <Button
        label={`Change ${setting.name}`}
        reason={missingRole(state) ?? setting.cannotChange}
        onClick={onChange}
      >
        Change
      </Button>
    </li>
  );
}
