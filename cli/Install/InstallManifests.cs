using System.Buffers;

namespace GitOpsKafka.Cli.Install;

/// <summary>
/// Renders the objects of an installation. The program embeds the CRDs, the admission policies and
/// <c>installation.yaml</c>, which a test generates from <c>manifests/install</c> and <c>manifests/recommended</c>. Pure.
/// </summary>
internal static class InstallManifests
{
    public const string SettingsName = "gitopskafka-settings";

    /// <summary>The key of the repository that a reconciler tracks without a GitSource.</summary>
    public const string RepositoryKey = "Git__Url";

    private const string EventTemplateKey = "EventCluster__Template";

    private const string ResourcePrefix = "manifests.";

    private static readonly Lazy<ImmutableArray<KubeObject>> Embedded = new(Load);

    public static IEnumerable<KubeObject> Crds => Embedded.Value.Where(item => item.Key.Type == InstallTypes.Crds);

    /// <summary>Returns all objects in apply order, including the ConfigMap that records the values.</summary>
    /// <param name="secretVersion">
    /// The resource version of the Secret for the event topic, or an empty string. It is part of the checksum, so the
    /// pods restart when it changes instead of waiting for the kubelet to update the files that they reload.
    /// </param>
    public static List<KubeObject> Render(InstallConfig config, string secretVersion = "")
    {
        var settings = RenderSettings(config);
        var checksum = CanonicalJson.Hash(JsonSerializer.SerializeToElement(new { settings, secretVersion }));
        var objects = new List<KubeObject> { config.ToConfigMap() };
        foreach (var template in Embedded.Value)
        {
            // The CRDs outlive the installation, so they get none of its labels.
            if (template.Key.Type == InstallTypes.Crds)
            {
                objects.Add(template);
                continue;
            }

            var json = template.ToNode();
            SetNamespace(json, config.Namespace);
            InstallLabels.AddTo(json["metadata"]!, config.Namespace);
            if (template.Key.Type == ResourceType.Namespaces)
                json["metadata"]!["name"] = config.Namespace;
            if (template.Key.Name == SettingsName)
                json["data"] = JsonSerializer.SerializeToNode(settings);
            if (InstallTypes.Workloads.Contains(template.Key.Type))
                ConfigureWorkload(json, config, checksum);
            objects.Add(KubeObject.Of(template.Key.Type, json));
        }

        return [.. objects.OrderBy(item => InstallTypes.All.IndexOf(item.Key.Type))];
    }

    private static SortedDictionary<string, string> RenderSettings(InstallConfig config)
    {
        var settings = new SortedDictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (
            var entry in Embedded
                .Value.Single(item => item.Key.Name == SettingsName)
                .At("data")!
                .Value.EnumerateObject()
        )
            settings[entry.Name] = entry.Value.ToString();
        // The base has an example value for this key.
        settings.Remove(RepositoryKey);
        if (!config.Settings.ContainsKey(RepositoryKey))
            settings["Reconciler__GitSourcesOnly"] = "true";
        foreach (var (key, value) in config.Settings)
            settings[key] = value;
        if (config.HasArbitraryUserId && !config.HasExternalKafka)
            settings[EventTemplateKey] = WithArbitraryUserId(settings.GetValueOrDefault(EventTemplateKey, "{}"));
        return settings;
    }

    /// <summary>Sets <c>arbitraryUserId</c> in a pod template, unless the template already has the field.</summary>
    /// <exception cref="CommandException">The template is not a JSON object.</exception>
    private static string WithArbitraryUserId(string template)
    {
        try
        {
            var fields = JsonSerializer.Deserialize<JsonObject>(template) ?? [];
            fields["arbitraryUserId"] ??= true;
            return fields.ToJsonString();
        }
        catch (JsonException exception)
        {
            throw new CommandException($"EventCluster:Template must be a JSON object: {exception.Message}", exception);
        }
    }

    private static void ConfigureWorkload(JsonObject workload, InstallConfig config, string checksum)
    {
        workload["metadata"]!["labels"]![InstallLabels.Version] = config.Version;
        var template = workload["spec"]!["template"]!;
        var annotations = template["metadata"]!["annotations"] ??= new JsonObject();
        annotations["checksum/settings"] = checksum;
        var pod = template["spec"]!;
        foreach (var container in pod["containers"]!.AsArray())
            container!["image"] = config.Image;
        if (config.PullSecret.Length > 0)
            pod["imagePullSecrets"] = new JsonArray(new JsonObject { ["name"] = config.PullSecret });
        if (config.HasArbitraryUserId)
        {
            foreach (var field in (string[])["runAsUser", "runAsGroup", "fsGroup"])
                pod["securityContext"]!.AsObject().Remove(field);
        }
    }

    /// <summary>Replaces the default namespace in the metadata, in RBAC subjects and in Service references.</summary>
    private static void SetNamespace(JsonNode? node, string installNamespace)
    {
        if (node is JsonArray items)
        {
            foreach (var item in items)
                SetNamespace(item, installNamespace);
        }
        else if (node is JsonObject fields)
        {
            if (fields["namespace"] is JsonValue value && value.ToString() == InstallConfig.DefaultNamespace)
                fields["namespace"] = installNamespace;
            foreach (var (_, field) in fields)
                SetNamespace(field, installNamespace);
        }
    }

    private static ImmutableArray<KubeObject> Load()
    {
        var assembly = typeof(InstallManifests).Assembly;
        var names = assembly
            .GetManifestResourceNames()
            .Where(name => name.StartsWith(ResourcePrefix, StringComparison.Ordinal));
        var objects = ImmutableArray.CreateBuilder<KubeObject>();
        foreach (var name in names.Order(StringComparer.Ordinal))
        {
            using var stream = assembly.GetManifestResourceStream(name)!;
            var content = new byte[stream.Length];
            stream.ReadExactly(content);
            var tree = YamlTree.Read(name, content);
            if (tree.Errors is [var error, ..])
                throw new InvalidOperationException($"an embedded manifest is invalid: {error}");
            objects.AddRange(tree.Documents.Select(ToObject));
        }

        return objects.DrainToImmutable();
    }

    private static KubeObject ToObject(ManifestNode document)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
            document.WriteTo(writer);
        var json = JsonElement.Parse(buffer.WrittenSpan);
        var kind = json.GetProperty("kind").GetString();
        var type = InstallTypes.All.FirstOrDefault(known => known.Kind == kind)
            ?? throw new InvalidOperationException($"the kind {kind} is missing from {nameof(InstallTypes)}");
        return KubeObject.Of(type, json);
    }
}
