package org.bowline.driver.container.manifest;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.base.json.Json;

/** Reads the containers of one pod. */
final class ContainerReader {
    private static final Pattern IMAGE =
            Pattern.compile("[a-z0-9][a-z0-9._:/-]{0,200}(:\\w[\\w.-]{0,127})?(@sha256:[0-9a-f]{64})?");
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_.][\\w.-]{0,252}");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([\\w.-]+)\\)");
    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,6})?)(m|k|[MGT]|[KMGT]i)?");
    private static final Pattern IN_HEADER = Pattern.compile("[ -~]{1,1000}");
    private static final int MAX_VALUE = 100_000; // characters; Linux takes no argument over 128 KiB

    private final ConfigSources sources;
    private final Map<String, String> fields;
    private final UnaryOperator<String> images;
    private final Set<String> volumes;
    private final ManifestField podSecurity;
    private final Set<String> names = new HashSet<>();

    ContainerReader(PodReader pod, Set<String> volumes, ManifestField podSecurity) {
        this.sources = pod.sources();
        this.fields = pod.fields();
        this.images = name -> pod.images().containsKey(name) && !name.contains("@")
                ? name + "@" + pod.images().get(name).value()
                : name;
        this.volumes = volumes;
        this.podSecurity = podSecurity;
    }

    Pod.Container read(ManifestField container) {
        container.accept("imagePullPolicy", "terminationMessagePath", "terminationMessagePolicy");
        String name = container.get("name").text(ManifestReader.LABEL, ManifestReader.NAME_RULE);
        if (!names.add(name) && !name.isEmpty()) {
            container.get("name").refuse(name + " is there twice in this pod");
        }
        SortedMap<String, String> env = env(container);
        Map<String, Integer> ports = new TreeMap<>();
        container
                .get("ports")
                .list()
                .forEach(port -> ports.put(port.get("name").text(""), port(port.get("containerPort"), Map.of())));
        return new Pod.Container(
                name,
                images.apply(container.get("image").text(IMAGE, "the name of an image")),
                container.get("image").line(),
                options(container, env),
                words(container.get("args"), env),
                env,
                container.get("volumeMounts").list().stream().map(this::mount).toList(),
                ports,
                probe(container.get("startupProbe"), ports, env),
                probe(container.get("readinessProbe"), ports, env),
                probe(container.get("livenessProbe"), ports, env));
    }

    /** A port that has to be there: its number, or one of these names. */
    static int port(ManifestField field, Map<String, Integer> named) {
        if (!field.exists()) {
            field.refuse("is missing");
            return 1;
        }
        Integer number = named.get(field.text(""));
        return number == null ? field.number(1, 65_535, 1) : number;
    }

    private SortedMap<String, String> env(ManifestField container) {
        SortedMap<String, String> env = new TreeMap<>();
        for (ManifestField from : container.get("envFrom").list()) {
            String prefix = from.get("prefix").exists() ? from.get("prefix").text(VARIABLE, "the start of a name") : "";
            boolean secret = from.get("secretRef").exists();
            sources.all(secret ? "Secret" : "ConfigMap", from.get(secret ? "secretRef" : "configMapRef"), "name")
                    .forEach((key, value) -> {
                        from.findings().spend(prefix.length() + key.length());
                        env.put(prefix + key, text(from, value));
                    });
        }
        for (ManifestField variable : container.get("env").list()) {
            String name = variable.get("name").text(VARIABLE, "the name of a variable");
            ManifestField from = variable.get("valueFrom");
            (from.exists() ? valueFrom(from) : Optional.of(expanded(variable.get("value"), env)))
                    .ifPresent(value -> env.put(name, value));
        }
        return env;
    }

    private Optional<String> valueFrom(ManifestField from) {
        ManifestField field = from.get("fieldRef");
        if (field.exists()) {
            field.accept("apiVersion");
            if (field.get("fieldPath").text("").equals("status.podIP")) {
                field.warn("status.podIP is the address of the node here");
            }
            return Optional.of(
                    fields.get(field.get("fieldPath").oneOf(new TreeSet<>(fields.keySet()).toArray(String[]::new))));
        }
        boolean secret = from.get("secretKeyRef").exists();
        ManifestField reference = from.get(secret ? "secretKeyRef" : "configMapKeyRef");
        if (!reference.exists()) {
            from.refuse("needs fieldRef, configMapKeyRef or secretKeyRef");
            return Optional.empty();
        }
        return sources.value(secret ? "Secret" : "ConfigMap", reference, "name", reference.get("key"))
                .map(value -> text(from, value));
    }

    private static String text(ManifestField from, byte[] value) {
        from.findings().spend(value.length);
        return new String(value, StandardCharsets.UTF_8);
    }

    /** As in Kubernetes: {@code $(NAME)} stays as it is if there is no such variable, and {@code $$} is one dollar. */
    private static String expanded(ManifestField field, Map<String, String> env) {
        Matcher found = REFERENCE.matcher(field.text(""));
        StringBuilder text = new StringBuilder();
        while (text.length() <= MAX_VALUE && found.find()) {
            found.appendReplacement(text, "");
            text.append(found.group(1) == null ? "$" : env.getOrDefault(found.group(1), found.group()));
        }
        field.findings().spend(found.appendTail(text).length());
        if (text.length() > MAX_VALUE) {
            field.refuse("has more than " + MAX_VALUE + " characters");
            return "";
        }
        return text.toString();
    }

    private static List<String> words(ManifestField list, Map<String, String> env) {
        return list.list().stream().map(word -> expanded(word, env)).toList();
    }

    private List<String> options(ManifestField container, Map<String, String> env) {
        List<String> options = new ArrayList<>();
        List<String> command = words(container.get("command"), env);
        if (!command.isEmpty()) {
            options.add("--entrypoint=" + new String(Json.bytes(command), StandardCharsets.UTF_8));
        }
        if (container.get("workingDir").exists()) {
            options.add("--workdir=" + container.get("workingDir").text(PodReader.ABSOLUTE, "an absolute path"));
        }
        container.get("resources").accept("requests");
        ManifestField limits = container.get("resources").get("limits");
        limits.acceptWithWarning("ephemeral-storage");
        quantity(limits.get("memory")).ifPresent(bytes -> options.add("--memory=" + bytes.longValue()));
        quantity(limits.get("cpu")).ifPresent(cores -> options.add("--cpus=" + cores.toPlainString()));
        addUser(container.get("securityContext"), options);
        addPrivileges(container.get("securityContext"), options);
        return options;
    }

    private static Optional<BigDecimal> quantity(ManifestField field) {
        Matcher found =
                QUANTITY.matcher(field.exists() ? field.text(QUANTITY, "a quantity such as 500m or 128Mi") : "");
        if (!found.matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(found.group(1));
        String unit = Objects.requireNonNullElse(found.group(2), "");
        if (unit.isEmpty() || unit.equals("m")) {
            return Optional.of(number.movePointLeft(unit.isEmpty() ? 0 : 3));
        }
        int power = "KMGT".indexOf(Character.toUpperCase(unit.charAt(0))) + 1;
        return Optional.of(number.multiply(
                BigDecimal.valueOf(unit.endsWith("i") ? 1024 : 1000).pow(power)));
    }

    /** A container's setting goes before that of its pod. */
    private ManifestField setting(ManifestField security, String name) {
        ManifestField ofPod = podSecurity.get(name);
        return security.get(name).exists() ? security.get(name) : ofPod;
    }

    private void addUser(ManifestField security, List<String> options) {
        int user = setting(security, "runAsUser").number(0, Integer.MAX_VALUE, -1);
        int group = setting(security, "runAsGroup").number(0, Integer.MAX_VALUE, -1);
        if (user >= 0) {
            options.add("--user=" + user + (group < 0 ? "" : ":" + group));
        } else {
            setting(security, "runAsGroup").warn("has no effect here without runAsUser");
        }
        if (setting(security, "runAsNonRoot").flag(false) && user <= 0) {
            setting(security, "runAsNonRoot").warn("is not checked here: set runAsUser");
        }
        Stream.concat(Stream.of(podSecurity.get("fsGroup")), podSecurity.get("supplementalGroups").list().stream())
                .filter(ManifestField::exists)
                .forEach(other -> options.add("--group-add=" + other.number(0, Integer.MAX_VALUE, 0)));
    }

    private void addPrivileges(ManifestField security, List<String> options) {
        setting(security, "seccompProfile").get("type").oneOf("RuntimeDefault");
        if (security.get("privileged").flag(false)) {
            options.add("--privileged");
        }
        if (security.get("readOnlyRootFilesystem").flag(false)) {
            options.add("--read-only");
        }
        if (!security.get("allowPrivilegeEscalation").flag(true)) {
            options.add("--security-opt=no-new-privileges");
        }
        for (String change : List.of("drop", "add")) {
            security.get("capabilities")
                    .get(change)
                    .list()
                    .forEach(name -> options.add("--cap-" + change + "=" + name.text(VARIABLE, "a capability")));
        }
    }

    private Pod.Mount mount(ManifestField mount) {
        ManifestField name = mount.get("name");
        if (!volumes.contains(name.text(""))) {
            name.refuse(name.text("") + " is no volume of this pod");
        }
        ManifestField subPath = mount.get("subPath");
        return new Pod.Mount(
                name.text(""),
                subPath.text("").isEmpty() ? "" : subPath.text(PodReader.RELATIVE, PodReader.RELATIVE_RULE),
                mount.get("mountPath").text(PodReader.ABSOLUTE, "an absolute path"),
                mount.get("readOnly").flag(false));
    }

    private static Optional<Pod.Probe> probe(ManifestField probe, Map<String, Integer> ports, Map<String, String> env) {
        if (!probe.exists()) {
            return Optional.empty();
        }
        probe.accept("successThreshold");
        List<String> command = words(probe.get("exec").get("command"), env);
        ManifestField http = probe.get("httpGet");
        ManifestField socket = http.exists() ? http : probe.get("tcpSocket");
        if (command.isEmpty() && !socket.exists()) {
            probe.refuse("needs exec, httpGet or tcpSocket");
        }
        return Optional.of(new Pod.Probe(
                command,
                socket.exists() ? port(socket.get("port"), ports) : 0,
                http.exists() ? request(http) : "",
                probe.get("initialDelaySeconds").seconds(0, 0),
                probe.get("periodSeconds").seconds(1, 10),
                probe.get("timeoutSeconds").seconds(1, 1),
                probe.get("failureThreshold").number(1, 10_000, 3)));
    }

    private static String request(ManifestField http) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(Map.of("Host", "localhost", "Connection", "close", "Accept", "*/*"));
        for (ManifestField header : http.get("httpHeaders").list()) {
            headers.put(
                    header.get("name").text(VARIABLE, "the name of a header"),
                    header.get("value").text(IN_HEADER, "ASCII text"));
        }
        String path = http.get("path").exists() ? http.get("path").text(IN_HEADER, "ASCII text") : "/";
        if (http.get("scheme").oneOf("HTTP", "HTTPS").equals("HTTPS")) {
            http.get("scheme").warn("HTTPS is probed only by opening a connection");
            return "";
        }
        StringBuilder request = new StringBuilder("GET " + (path.startsWith("/") ? "" : "/") + path + " HTTP/1.1\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        return request + "\r\n";
    }
}
