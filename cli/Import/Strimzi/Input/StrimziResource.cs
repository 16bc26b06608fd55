namespace GitOpsKafka.Cli.Import.Strimzi.Input;

/// <summary>One object of the input, which may also belong to another tool. Not thread-safe.</summary>
internal sealed class StrimziResource
{
    public const string Group = "kafka.strimzi.io";

    /// <param name="file">The file that contains the object, or null if it was read from an API server.</param>
    /// <param name="defaultNamespace">The namespace of an object that does not specify one.</param>
    public StrimziResource(string? file, ManifestNode root, string? defaultNamespace)
    {
        File = file;
        Root = InputField.Of(root);
        ApiVersion = Root["apiVersion"].Text ?? "";
        Kind = Root["kind"].Text ?? "";
        Name = Metadata["name"].Text ?? "";
        Namespace = Metadata["namespace"].Text is { Length: > 0 } name ? name : defaultNamespace ?? "";
    }

    public string? File { get; }

    /// <summary>
    /// Returns the file and line from which a field was rendered. Null unless the object was rendered.
    /// </summary>
    public Func<InputField, string>? Origin { get; init; }

    /// <summary>The kustomization or chart that yields the object, or else its file and line.</summary>
    public string? Source => Origin is null ? $"{File}:{Root.Position.Line}" : File;

    public InputField Root { get; }

    public string ApiVersion { get; }

    public string Kind { get; }

    public string Name { get; }

    /// <summary>Empty if neither the object nor the command line specifies a namespace.</summary>
    public string Namespace { get; }

    public InputField Metadata => Root["metadata"];

    public InputField Spec => Root["spec"];

    public InputField Status => Root["status"];

    /// <summary>The label that names the Kafka or KafkaConnect to which the resource belongs.</summary>
    public InputField ClusterLabel => Metadata["labels"]["strimzi.io/cluster"];

    /// <summary>Whether the object is in one of Strimzi's API groups, such as <c>access.strimzi.io</c>.</summary>
    public bool IsStrimzi => ApiVersion.Split('/')[0].EndsWith(".strimzi.io", StringComparison.Ordinal);

    /// <summary>Why the whole object is not converted, or null if it is converted.</summary>
    public string? SkipReason { get; private set; }

    public void Skip(string reason) => SkipReason ??= reason;

    /// <summary>Returns the prefix of a message about a field, such as <c>kafka.yaml:12: </c>.</summary>
    public string LocationOf(InputField field) =>
        File is null ? "" : (Origin?.Invoke(field) ?? $"{File}:{field.Position.Line}") + ": ";

    /// <summary>Returns whether another definition of the same object has the same desired state.</summary>
    public bool IsCopyOf(StrimziResource other) =>
        ApiVersion == other.ApiVersion
        && Spec.HasValueOf(other.Spec)
        && Metadata["labels"].HasValueOf(other.Metadata["labels"])
        && Metadata["annotations"].HasValueOf(other.Metadata["annotations"]);

    public override string ToString() =>
        Kind.Length == 0 ? "document" : $"{Kind} {(Namespace.Length > 0 && IsStrimzi ? $"{Namespace}/" : "")}{Name}";

    /// <summary>
    /// Whether the object belongs in the report. A kind of Strimzi does, even if its group is misspelled.
    /// </summary>
    public bool IsReported =>
        IsStrimzi
        || (
            StrimziKinds.Types.Any(type => type.Kind == Kind)
            && (ApiVersion.Length == 0 || ApiVersion.Contains("strimzi", StringComparison.OrdinalIgnoreCase))
        );
}
