namespace GitOpsKafka.Cli.Install;

/// <summary>The labels that identify the objects of an installation.</summary>
internal static class InstallLabels
{
    public const string ManagedBy = "app.kubernetes.io/managed-by";

    public const string Version = "app.kubernetes.io/version";

    /// <summary>The label with the namespace of the installation, which cluster-scoped objects also have.</summary>
    private const string Instance = "app.kubernetes.io/instance";

    private const string Cli = "gitopskafka-cli";

    /// <summary>Returns the selector of the objects that the CLI installed for the namespace.</summary>
    public static string Selector(string installNamespace) => $"{ManagedBy}={Cli},{Instance}={installNamespace}";

    /// <summary>Returns the selector of the workload and the pods of a component, such as <c>worker</c>.</summary>
    public static string ComponentSelector(string component) =>
        $"app.kubernetes.io/name=gitopskafka,app.kubernetes.io/component={component}";

    public static bool IsManagedByCli(KubeObject live) =>
        live.Label(ManagedBy) == Cli && !InstallationObjects.IsCopy(live);

    /// <summary>Marks an object as a part of the installation in the namespace.</summary>
    public static void AddTo(JsonNode metadata, string installNamespace)
    {
        var labels = metadata["labels"] ??= new JsonObject();
        labels[ManagedBy] = Cli;
        labels[Instance] = installNamespace;
    }

    /// <summary>Creates a namespaced object of the installation with one field, such as <c>data</c>.</summary>
    public static KubeObject CreateObject(ObjectKey key, string field, JsonObject value)
    {
        var metadata = new JsonObject { ["name"] = key.Name, ["namespace"] = key.Namespace };
        AddTo(metadata, key.Namespace);
        var json = key.Type.NewObject(metadata);
        json[field] = value;
        return KubeObject.Of(key.Type, json);
    }
}
