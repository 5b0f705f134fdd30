package org.bowline.site.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Settings;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.file.Variable;
import org.bowline.site.targets.JoiningNode;
import org.bowline.site.targets.NodeSelection;
import org.bowline.site.targets.Target;
import org.bowline.site.targets.Targets;
import org.bowline.spi.rest.Role;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Plans a site package without changing anything. Thread-safe. Calls block like the plans of the other modules. */
@Component(service = SitePlanner.class)
public final class SitePlanner {
    private final SitePackages packages;
    private final SiteHistory history;
    private final Targets targets;

    /**
     * A plan with the decisions behind it.
     *
     * @param before must be unchanged when the operation starts
     */
    public record Draft(
            Plan plan, SiteHistory.State before, Answers answers, List<JoiningNode> joining, List<PlannedStep> steps) {}

    /**
     * A variable for a form.
     *
     * @param value the value that the site remembers, or else the default. Always empty for a secret
     * @param required whether the user has to enter a value
     */
    public record Field(String name, String description, Variable.Type type, String value, boolean required) {}

    @Activate
    public SitePlanner(@Reference SitePackages packages, @Reference SiteHistory history, @Reference Targets targets) {
        this.packages = packages;
        this.history = history;
        this.targets = targets;
    }

    /** Returns the variables of a package, in the order of its site file. */
    public List<Field> form(SitePackage source) throws IOException {
        Answers answers =
                new Answers(source.template().variables(), history.state().variables(), Map.of());
        Set<String> missingSecrets =
                missingSecrets(targets.of(source.manifest(), resolveForForm(source, answers), List.of()));
        List<Field> fields = new ArrayList<>();
        List<String> hostNames = hostNames();
        for (Variable variable : answers.variables()) {
            Optional<String> value =
                    answers.problem(variable, hostNames).isEmpty() ? answers.value(variable) : Optional.empty();
            boolean required = variable.isSecret() ? missingSecrets.contains(variable.name()) : value.isEmpty();
            fields.add(new Field(variable.name(), variable.description(), variable.type(), value.orElse(""), required));
        }
        return fields;
    }

    /** The form must also open if a remembered value makes the file invalid. The plan reports that problem. */
    private static SiteDefinition resolveForForm(SitePackage source, Answers answers) throws RefusedException {
        try {
            return source.resolve(answers.all());
        } catch (RefusedException _) {
            return source.resolve(Map.of());
        }
    }

    /** Returns why a value is not valid for a variable. The text never quotes a secret. Does not block. */
    public Optional<String> problem(SitePackage source, String name, String value) {
        List<Variable> named = source.template().variables().stream()
                .filter(variable -> variable.name().equals(name))
                .toList();
        return new Answers(named, Map.of(), Map.of(name, value))
                .problems(hostNames()).stream().findFirst();
    }

    private List<String> hostNames() {
        return targets.hosts().stream().map(HostRow::name).toList();
    }

    private static Set<String> missingSecrets(List<Target> all) throws IOException {
        Set<String> missing = new TreeSet<>();
        for (Target target : all) {
            missing.addAll(target.missingSecrets());
        }
        return missing;
    }

    /**
     * Plans in stages, and stops at the first one that refuses, because the later ones would only repeat the problem.
     *
     * @param entered the values of variables by name
     * @throws RefusedException {@code FORBIDDEN} if a step needs a higher role, or a refusal of
     *     {@link SitePackage#resolve}
     */
    public Draft plan(SitePackage source, Map<String, String> entered, Role role, Actor actor) throws IOException {
        SiteHistory.State site = history.state();
        Answers answers = new Answers(source.template().variables(), site.variables(), entered);
        Plan.Builder plan = Plan.titled("Apply " + source.manifest().title())
                .basedOn(source.item().digest().value());
        checkPackage(plan, source, site, answers);
        PackageRules.checkVariables(plan, answers, site, role);
        if (isRefused(plan)) {
            return new Draft(plan.build(), site, answers, List.of(), List.of());
        }

        SiteDefinition definition = source.resolve(answers.all());
        NodeSelection nodes = targets.selectNodes(definition);
        nodes.problems().forEach(plan::refuse);
        nodes.remarks().forEach(plan::warning);
        List<Target> all = targets.of(source.manifest(), definition, nodes.joining());
        missingSecrets(all).forEach(name -> plan.refuse(new Reason(SiteRefusals.VARIABLE, name + " needs a value")));
        if (isRefused(plan)) {
            return new Draft(plan.build(), site, answers, List.of(), List.of());
        }

        Set<String> secrets = answers.values(true).keySet();
        List<PlannedStep> steps = new StepPlanner(plan, history::baseline, secrets, role, actor).plan(all);
        if (steps.isEmpty() && !isRefused(plan)) {
            plan.section("").change("Changes", "None, because the site already matches this package");
        } else {
            plan.stays(
                    "No application, data, node or plug-in is removed. If a step fails, the later ones do not start");
        }
        return new Draft(plan.build(), site, answers, nodes.joining(), steps);
    }

    private void checkPackage(Plan.Builder plan, SitePackage source, SiteHistory.State site, Answers answers)
            throws RefusedException {
        List<HostRow> hosts = targets.hosts();
        plan.include(packages.assess(source, Optional.ofNullable(site.completed())));
        PackageRules.checkRecipients(
                plan, source.manifest(), hosts.stream().map(HostRow::id).toList());
        PackageRules.checkVersion(plan, source, site);
        for (String problem : answers.problems(hostNames())) {
            plan.refuse(new Reason(SiteRefusals.VARIABLE, problem));
        }
        plan.section("Variables");
        answers.values(false).forEach((name, value) -> plan.change(name, value.isEmpty() ? "not set" : value));
        answers.values(true).keySet().forEach(name -> plan.change(name, Settings.MASK));
        if (!isRefused(plan)) {
            packages.unavailableParts(source.manifest(), hosts).ifPresent(plan::refuse);
        }
    }

    private static boolean isRefused(Plan.Builder plan) {
        return plan.build().refused().isPresent();
    }
}
