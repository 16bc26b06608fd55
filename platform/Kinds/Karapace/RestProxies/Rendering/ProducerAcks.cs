using GitOpsKafka.Platform.Kinds.Karapace.Rendering;
using GitOpsKafka.Platform.Resources;
using k8s.Models;

namespace GitOpsKafka.Platform.Kinds.Karapace.RestProxies.Rendering;

/// <summary>
/// Makes <c>acks=all</c> the default of the REST proxy. Karapace's own default is <c>acks=1</c>, which loses
/// acknowledged records when a leader fails.
/// </summary>
internal static class ProducerAcks
{
    /// <summary>
    /// Annotation on a StatefulSet that has the default. It distinguishes a StatefulSet from which the variable was
    /// removed (drift) from one that an earlier release created without it.
    /// </summary>
    public const string Annotation = MetadataKeys.Prefix + "default-acks";

    public const string All = "all";

    private const string Name = KarapaceEnvironment.Prefix + "PRODUCER_ACKS";

    public static V1EnvVar Variable() => new() { Name = Name, Value = All };

    /// <summary>Returns whether the pods get the default: they are a proxy whose manifest does not set acks.</summary>
    public static bool IsDefaulted(KarapaceIdentity identity) =>
        identity is { KeepsKarapaceAcks: false, Spec: RestProxySpec spec }
        && spec.Producer.Config.GetValueOrDefault("acks") is null
        && !spec.Config.Keys.Any(key => KarapaceEnvironment.NameOf(key) == Name)
        && !(spec.Template?.ExtraEnv ?? []).Any(env => Name.Equals(env.Name, StringComparison.OrdinalIgnoreCase));
}
