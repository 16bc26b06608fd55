namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// Applies a <see cref="PodTemplate"/> to a StatefulSet. Names in <see cref="ReservedPodNames"/> are skipped: the rules
/// deny them, and a resource that predates a rule must not break its pods.
/// </summary>
internal static class PodOverrides
{
    public static KubeObject Add(KubeObject statefulSet, PodTemplate? podTemplate)
    {
        if (podTemplate is null)
            return statefulSet;
        var json = statefulSet.ToNode();
        var template = json["spec"]!["template"]!.AsObject();
        Add(
            template["metadata"]!.AsObject(),
            "labels",
            podTemplate.Labels.Where(label => !ReservedPodNames.IsLabel(label.Key))
        );
        Add(
            template["metadata"]!.AsObject(),
            "annotations",
            podTemplate.Annotations.Where(annotation => !ReservedPodNames.IsAnnotation(annotation.Key))
        );
        var pod = template["spec"]!.AsObject();
        // This runs before sidecars are added, because they have their own security contexts.
        OverrideSecurity(pod, podTemplate);
        OverrideProbes(pod["containers"]![0]!, podTemplate.Probes);
        AddToPod(pod, podTemplate);
        AddSpreadConstraints(pod, podTemplate.TopologySpreadConstraints, json["spec"]!["selector"]!);
        return KubeObject.Of(statefulSet.Key.Type, json);
    }

    private static void AddToPod(JsonObject pod, PodTemplate podTemplate)
    {
        AddToContainer(pod["containers"]![0]!.AsObject(), podTemplate, _ => true);
        // The download needs only the volume with its CA, and another mount could hide its program.
        var caFile = podTemplate
            .ExtraEnv.LastOrDefault(variable => variable.Name == DownloadContainer.CaVariable)
            ?.Value;
        if (
            pod["initContainers"]
                ?.AsArray()
                .FirstOrDefault(container => (string?)container!["name"] == DownloadContainer.Name) is
            { } download
        )
            AddToContainer(download.AsObject(), podTemplate, path =>
                caFile is not null && ReservedPodNames.IsWithin(caFile, path)
            );
        Add(
            pod,
            "containers",
            podTemplate
                .Sidecars.Where(container =>
                    container.GetString("name") is { } name && name != ReservedPodNames.Container
                )
                .Select(ToJson)
        );
        Add(
            pod,
            "volumes",
            podTemplate
                .ExtraVolumes.Where(volume => volume.GetString("name") is { } name && !ReservedPodNames.IsVolume(name))
                .Select(ToJson)
        );
        Add(pod, "tolerations", podTemplate.Tolerations.Select(ToJson));
        Add(pod, "nodeSelector", podTemplate.NodeSelector);
        Add(pod, "imagePullSecrets", podTemplate.ImagePullSecrets.DistinctBy(secret => secret.Name).Select(ToJson));
        if (podTemplate.ServiceAccountName is { } account)
            SetServiceAccount(pod, account);
        if (podTemplate.TerminationGracePeriodSeconds is { } seconds)
            pod["terminationGracePeriodSeconds"] = seconds;
        if (podTemplate.PriorityClassName is not null)
            pod["priorityClassName"] = podTemplate.PriorityClassName;
        if (podTemplate.Affinity is not null)
            Merge(pod["affinity"]!.AsObject(), ToJson(podTemplate.Affinity)!.AsObject());
    }

    private static void AddToContainer(JsonObject container, PodTemplate podTemplate, Func<string, bool> needsMount)
    {
        Add(
            container,
            "env",
            podTemplate.ExtraEnv.Where(variable => !ReservedPodNames.IsVariable(variable.Name)).Select(ToJson)
        );
        Add(
            container,
            "volumeMounts",
            podTemplate
                .ExtraVolumeMounts.Where(mount =>
                    mount.GetString("mountPath") is { } path && !ReservedPodNames.IsPath(path) && needsMount(path)
                )
                .Select(ToJson)
        );
    }

    /// <summary>
    /// The API server copies the name to the deprecated <c>serviceAccount</c>, and restores it from there if it is
    /// removed. A pod without a default account must therefore own both fields, so that a later apply removes both.
    /// </summary>
    private static void SetServiceAccount(JsonObject pod, string account)
    {
        if (!pod.ContainsKey("serviceAccountName"))
            pod["serviceAccount"] = account;
        pod["serviceAccountName"] = account;
    }

    private static void OverrideSecurity(JsonObject pod, PodTemplate podTemplate)
    {
        var context = pod["securityContext"]!.AsObject();
        if (podTemplate.ArbitraryUserId is true)
        {
            context.Remove("runAsUser");
            context.Remove("runAsGroup");
            context.Remove("fsGroup");
        }

        if (podTemplate.SecurityContext is not null)
            Override(context, ToJson(podTemplate.SecurityContext)!.AsObject());
        if (podTemplate.ContainerSecurityContext is null)
            return;
        foreach (var container in pod["containers"]!.AsArray().Concat(pod["initContainers"]?.AsArray() ?? []))
        {
            var defaults = container!["securityContext"] ??= new JsonObject();
            Override(defaults.AsObject(), ToJson(podTemplate.ContainerSecurityContext)!.AsObject());
        }
    }

    private static void OverrideProbes(JsonNode container, PodProbeSettings? probes)
    {
        (string Field, ProbeTiming? Timing)[] all =
        [
            ("startupProbe", probes?.Startup),
            ("readinessProbe", probes?.Readiness),
            ("livenessProbe", probes?.Liveness),
        ];
        foreach (var (field, timing) in all)
        {
            if (timing is not null && container[field] is JsonObject probe)
                Override(probe, ToJson(timing)!.AsObject());
        }
    }

    /// <summary>Merges objects field by field. Lists and scalars replace the default, and null keeps it.</summary>
    private static void Override(JsonObject defaults, JsonObject overrides)
    {
        foreach (var (name, value) in overrides)
        {
            if (defaults[name] is JsonObject inner && value is JsonObject innerOverrides)
                Override(inner, innerOverrides);
            else if (value is not null)
                defaults[name] = value.DeepClone();
        }
    }

    /// <summary>A constraint without a selector would match no pods, so it gets the StatefulSet's selector.</summary>
    private static void AddSpreadConstraints(
        JsonObject pod,
        IReadOnlyList<FreeFormObject> constraints,
        JsonNode selector
    )
    {
        const string Field = "topologySpreadConstraints";
        var keys = constraints
            .Select(constraint => constraint.GetString("topologyKey"))
            .ToHashSet(StringComparer.Ordinal);
        pod[Field]?.AsArray().RemoveAll(existing => keys.Contains(existing!["topologyKey"]!.GetValue<string>()));
        var added = constraints.Select(constraint => ToJson(constraint)!).ToList();
        foreach (var constraint in added)
            constraint["labelSelector"] ??= selector.DeepClone();
        Add(pod, Field, added);
    }

    private static void Add(JsonObject owner, string field, IEnumerable<KeyValuePair<string, string>> entries)
    {
        foreach (var (name, value) in entries)
            (owner[field] ??= new JsonObject()).AsObject().TryAdd(name, value);
    }

    private static void Add(JsonObject owner, string field, IEnumerable<JsonNode?> items)
    {
        foreach (var item in items)
            (owner[field] ??= new JsonArray()).AsArray().Add(item);
    }

    /// <summary>
    /// Merges objects field by field and concatenates lists. In any other conflict, the rendered value wins.
    /// </summary>
    private static void Merge(JsonObject defaults, JsonObject overrides)
    {
        foreach (var (name, value) in overrides)
        {
            if (defaults[name] is JsonObject inner && value is JsonObject innerOverrides)
                Merge(inner, innerOverrides);
            else if (defaults[name] is JsonArray && value is JsonArray extraItems)
                Add(defaults, name, extraItems.Select(item => item?.DeepClone()));
            else
                defaults[name] ??= value?.DeepClone();
        }
    }

    private static JsonNode? ToJson<T>(T value) => JsonSerializer.SerializeToNode(value, ResourceJson.Options);
}
