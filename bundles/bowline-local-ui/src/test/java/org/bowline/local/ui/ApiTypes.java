package org.bowline.local.ui;

import cz.habarta.typescript.generator.EnumMapping;
import cz.habarta.typescript.generator.Input;
import cz.habarta.typescript.generator.JsonLibrary;
import cz.habarta.typescript.generator.OptionalPropertiesDeclaration;
import cz.habarta.typescript.generator.Settings;
import cz.habarta.typescript.generator.TypeScriptFileType;
import cz.habarta.typescript.generator.TypeScriptGenerator;
import cz.habarta.typescript.generator.TypeScriptOutputKind;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The TypeScript types of what REST answers, made from the agent's records. */
final class ApiTypes {
    /** The records that routes answer; those in their fields follow from them. */
    private static final List<String> ANSWERS = List.of(
            "org.bowline.api.audit.AuditSearch$Result",
            "org.bowline.api.audit.AuditVerdict",
            "org.bowline.api.cluster.ClusterPlan",
            "org.bowline.api.cluster.ClusterView",
            "org.bowline.api.cluster.LogPage",
            "org.bowline.api.content.HostContentStatus",
            "org.bowline.api.content.ImageRegistry$View",
            "org.bowline.api.content.Images$ImageSharing",
            "org.bowline.api.monitoring.Alerts$Delivery",
            "org.bowline.api.monitoring.SupportPlan",
            "org.bowline.api.backup.RestorePlan",
            "org.bowline.api.operation.Operation",
            "org.bowline.api.pairing.ActionPlan",
            "org.bowline.api.pairing.JoinTokens$Created",
            "org.bowline.api.pairing.JoinTokens$Row",
            "org.bowline.api.pairing.LeaderView",
            "org.bowline.api.pairing.LinkPreview",
            "org.bowline.api.pairing.LinkView",
            "org.bowline.api.pairing.ReachabilityCheck",
            "org.bowline.api.peers.Transports$View",
            "org.bowline.api.rest.Accounts$NewToken",
            "org.bowline.api.rest.Accounts$SessionRow",
            "org.bowline.api.rest.Accounts$TokenRow",
            "org.bowline.api.rest.Accounts$UserRow",
            "org.bowline.api.rest.SiteCertificate$View",
            "org.bowline.api.settings.Power$Plan",
            "org.bowline.api.settings.SettingChange",
            "org.bowline.api.settings.SettingPlan",
            "org.bowline.api.update.Inventory",
            "org.bowline.api.update.UpdatePlan",
            "org.bowline.api.update.UpdatesView",
            "org.bowline.rest.ConfigServlet$StaleSetting",
            "org.bowline.rest.RestViews$Hosts",
            "org.bowline.rest.RestViews$SetAsideRow",
            "org.bowline.rest.RestViews$Taken",
            "org.bowline.rest.RestViews$Unpacked",
            "org.bowline.rest.RestViews$Unsynced",
            "org.bowline.rest.SetAsideServlet$AsideView",
            "org.bowline.rest.UploadsServlet$UploadRow",
            "org.bowline.rest.auth.SessionServlet$SessionView",
            "org.bowline.rest.auth.SetupServlet$SetupView",
            "org.bowline.rest.http.ListAnswer",
            "org.bowline.rest.http.Problem");

    private ApiTypes() {}

    static String generate() throws ClassNotFoundException {
        Map<String, String> names = new LinkedHashMap<>();
        List<Type> answers = new ArrayList<>();
        for (String answer : ANSWERS) {
            answers.add(Class.forName(answer));
        }
        answers.forEach(answer -> name(answer, names));
        Settings settings = new Settings();
        settings.outputKind = TypeScriptOutputKind.module;
        settings.outputFileType = TypeScriptFileType.declarationFile;
        settings.jsonLibrary = JsonLibrary.jackson2;
        settings.mapEnum = EnumMapping.asInlineUnion;
        settings.optionalPropertiesDeclaration = OptionalPropertiesDeclaration.nullableType;
        settings.nullableAnnotations = List.of(Nullable.class);
        settings.customTypeNaming = names;
        settings.customTypeMappings = Map.of(
                "com.fasterxml.jackson.databind.JsonNode", "unknown",
                "java.time.Duration", "never", // fields of these two have @JsonIgnore, which the generator overlooks
                "org.bowline.api.RefusalType", "never",
                "java.time.Instant", "string",
                "org.bowline.api.content.Digest", "string",
                "org.bowline.api.identity.HostId", "string");
        return new TypeScriptGenerator(settings).generateTypeScript(Input.from(answers.toArray(Type[]::new)));
    }

    /** Gives nested records a name of their own: {@code LinkView.Step} is {@code LinkStep}. */
    private static void name(Type type, Map<String, String> names) {
        if (type instanceof ParameterizedType generic) {
            List.of(generic.getActualTypeArguments()).forEach(argument -> name(argument, names));
        } else if (type instanceof Class<?> known
                && known.getName().startsWith("org.bowline.")
                && !names.containsKey(known.getName())) {
            Class<?> outer = known.getEnclosingClass();
            boolean named = outer == null || outer.getName().startsWith("org.bowline.rest.");
            names.put(
                    known.getName(),
                    (named ? "" : outer.getSimpleName().replaceFirst("View$", "")) + known.getSimpleName());
            for (RecordComponent component : known.isRecord() ? known.getRecordComponents() : new RecordComponent[0]) {
                name(component.getGenericType(), names);
            }
        }
    }
}
