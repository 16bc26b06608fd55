namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>
/// The field of a status in which a worker records the configuration that it has applied to a resource.
/// </summary>
public static class DefaultsRecord
{
    public const string Field = "appliedDefaults";

    internal const string FieldDescription =
        "Only for a resource of the installation: the hash of the configuration from which it was last applied.";
}
