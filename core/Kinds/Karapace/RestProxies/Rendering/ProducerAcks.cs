using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Karapace.RestProxies.Rendering;

/// <summary>
/// Makes <c>acks=all</c> the default of the REST proxy. Karapace's own default is <c>acks=1</c>, which loses
/// acknowledged records when a leader fails.
/// </summary>
internal static class ProducerAcks
{
    private const string Name = KarapaceEnvironment.Prefix + "PRODUCER_ACKS";

    public static V1EnvVar Variable() => new() { Name = Name, Value = "all" };

    /// <summary>Returns whether the pods get the default: they are a proxy whose manifest does not set acks.</summary>
    public static bool IsDefaulted(KarapaceIdentity identity) =>
        identity.Spec is RestProxySpec spec
        && spec.Producer.Config.GetValueOrDefault("acks") is null
        && !spec.Config.Keys.Any(key => KarapaceEnvironment.NameOf(key) == Name)
        && !(spec.Template?.ExtraEnv ?? []).Any(env => Name.Equals(env.Name, StringComparison.OrdinalIgnoreCase));
}
