namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>Checks that the chart and the Kustomize installation create the same objects.</summary>
public sealed class ChartEquivalenceTests : IDisposable
{
    /// <summary>The repository of the base, and none of the features that only Helm needs or can provide.</summary>
    private const string Values = """
        settings: {Git__Url: "https://git.example.com/platform.git"}
        events: {bootstrapServers: ""}
        labelNamespace: false
        checkBeforeUpgrade: false
        removeFinalizersOnUninstall: false
        """;

    /// <summary>The prefixes of the labels and annotations that describe the release and have no effect.</summary>
    private static readonly string[] ReleaseMetadata = ["app.kubernetes.io/", "helm.sh/", "argocd.argoproj.io/"];

    private static readonly string[] UnorderedLists = ["env", "volumes", "volumeMounts", "rules"];

    private readonly HelmChart _chart = new();

    [SkippableTheory]
    [SoakData(false)]
    [InlineData(true)]
    public async Task Chart_equals_the_base_with_the_recommended_component(bool hasConsole)
    {
        var values = hasConsole ? $"{Values}\n{ConsoleChartTests.RequiredValues}" : Values;
        var chart = await _chart.RenderAsync(values, "--namespace=gitopskafka");
        var kustomization = await BuildKustomizationAsync(hasConsole);
        if (hasConsole)
            RemoveLoginConfiguration(chart);
        var settingsName = RenderedObjects.NameOf(
            Assert.Single(new RenderedObjects(kustomization).OfKind("ConfigMap"), item =>
                RenderedObjects.NameOf(item).StartsWith("gitopskafka-settings-", StringComparison.Ordinal)
            )
        );
        var kustomized = new RenderedObjects(
            kustomization.Replace(settingsName, "gitopskafka-settings", StringComparison.Ordinal)
        );
        // Helm creates the namespace outside the release.
        kustomized.All.Remove(kustomized.Get("Namespace", "gitopskafka"));

        // Kustomize does not know that these kinds are cluster-scoped. The API server ignores their namespace.
        foreach (var kind in (string[])["ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding"])
        {
            foreach (var item in kustomized.OfKind(kind))
                item["metadata"]!.AsObject().Remove("namespace");
        }

        // The namespace of the base has the label, so it does not need this policy.
        chart.All.Remove(chart.Get("NetworkPolicy", "gitopskafka-event-cluster"));

        var expected = kustomized.All.ToDictionary(KeyOf, Normalize);
        var actual = chart.All.ToDictionary(KeyOf, Normalize);

        Assert.Equal(expected.Keys.Order(StringComparer.Ordinal), actual.Keys.Order(StringComparer.Ordinal));
        Assert.All(expected.Keys, key => Assert.Equal(expected[key], actual[key]));
    }

    public void Dispose() => _chart.Dispose();

    /// <summary>Removes the keys that a user of Kustomize adds in the overlay.</summary>
    private static void RemoveLoginConfiguration(RenderedObjects chart)
    {
        chart.Settings.AsObject().Remove("Console__Url");
        var variables = chart.Container("console")["env"]!.AsArray();
        variables.RemoveAll(variable =>
            variable!["name"]!.ToString() is "Console__AllowCleartext" or "Oidc__IssuerUrl" or "Oidc__ClientId"
        );
    }

    private static async Task<string> BuildKustomizationAsync(bool hasConsole)
    {
        using var overlay = new TempFolder("overlay");
        var manifests = Path.GetRelativePath(overlay.Path, Path.Combine(Checkout.Root, "manifests"));
        var console = hasConsole ? $", {manifests}/console" : "";
        await File.WriteAllTextAsync(
            overlay.File("kustomization.yaml"),
            $"resources: [{manifests}/install]\ncomponents: [{manifests}/recommended{console}]\n"
        );
        var run = await ToolRun.RunAsync(TestDependencies.Current.Kustomize!, ["build", overlay.Path], default);
        return run.EnsureSuccess().Output;
    }

    private static string KeyOf(JsonObject item) =>
        $"{item["kind"]}/{item["metadata"]!["namespace"]}/{RenderedObjects.NameOf(item)}";

    private static string Normalize(JsonObject item)
    {
        var metadata = item["metadata"]!.AsObject();
        RemoveReleaseMetadata(metadata, "labels");
        RemoveReleaseMetadata(metadata, "annotations");
        // Kustomize restarts the pods with a suffix on the name of the ConfigMap instead.
        if (item["spec"]?["template"]?["metadata"] is JsonObject pod && pod["annotations"] is JsonObject annotations)
        {
            annotations.Remove("checksum/settings");
            if (annotations.Count == 0)
                pod.Remove("annotations");
        }

        return Sort(item, isUnordered: false)!.ToJsonString();
    }

    private static void RemoveReleaseMetadata(JsonObject metadata, string field)
    {
        if (metadata[field] is not JsonObject entries)
            return;
        foreach (var (key, _) in entries.ToList())
        {
            if (Array.Exists(ReleaseMetadata, prefix => key.StartsWith(prefix, StringComparison.Ordinal)))
                entries.Remove(key);
        }

        if (entries.Count == 0)
            metadata.Remove(field);
    }

    /// <summary>Returns a copy in which all fields and the entries of unordered lists are sorted.</summary>
    private static JsonNode? Sort(JsonNode? node, bool isUnordered)
    {
        if (node is JsonObject fields)
        {
            var sorted = new JsonObject();
            foreach (var (name, value) in fields.OrderBy(field => field.Key, StringComparer.Ordinal))
                sorted[name] = Sort(value, UnorderedLists.Contains(name, StringComparer.Ordinal));
            return sorted;
        }

        if (node is not JsonArray list)
            return node?.DeepClone();
        var entries = list.Select(entry => Sort(entry, isUnordered: false));
        if (isUnordered)
            entries = entries.OrderBy(entry => entry?.ToJsonString(), StringComparer.Ordinal);
        return new JsonArray([.. entries]);
    }
}
