import type { Extension } from 'bowline';
import { ApplicationCard } from './Application';
import { AllHostsCard, ThisHostCard } from './Hosts';
import { VolumeCard } from './Volume';
import './index.css';

const help = {
  doc: 'graphs',
  commands: { 'site:status --usage day': 'Summarise the usage of hosts, applications and volumes' },
};

export default {
  cards: [
    { page: '/', order: 10, component: AllHostsCard, help },
    { page: '/host', order: 10, component: ThisHostCard, help },
    { page: '/applications', order: 10, component: ApplicationCard, help },
    { page: '/volumes', order: 10, component: VolumeCard, help },
  ],
} satisfies Extension;
