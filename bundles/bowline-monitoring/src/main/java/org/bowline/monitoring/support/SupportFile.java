package org.bowline.monitoring.support;

/** The files that each host contributes to a support bundle. */
enum SupportFile {
    LOG("bowline.log", "The last megabyte of the agent log"),
    HOST("host.json", "Host name, addresses, memory, and the agent, Java and OS versions"),
    CONFIGURATION("bowline.yaml", "The keys in etc/bowline.yaml, with their non-secret values"),
    GROUP("group.json", "The group's members, voters and revision, as seen by this host"),
    HOSTS("hosts.json", "The table of linked hosts, with their health and content"),
    SETTINGS("settings.json", "The values of all settings, and the hosts on which they are not applied"),
    CLUSTER("cluster.json", "The cluster and its nodes"),
    UPDATES("updates.json", "Releases and rollouts"),
    BUNDLES("bundles.json", "OSGi bundles and their components"),
    AUDIT("audit.json", "The last 500 lines of the audit log"),
    THREADS("threads.txt", "A thread dump of the agent");

    final String file;
    final String content;

    SupportFile(String file, String content) {
        this.file = file;
        this.content = content;
    }
}
