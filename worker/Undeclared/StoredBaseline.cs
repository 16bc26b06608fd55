using GitOpsKafka.Core.Kinds.Undeclared;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>A baseline, with the ConfigMap from which it was read. Immutable.</summary>
/// <param name="ConfigMap">Null if it does not exist.</param>
/// <param name="Baseline">Null before the first scan, and if the ConfigMap is damaged.</param>
/// <param name="Damage">Why the ConfigMap cannot be read, or null.</param>
internal sealed record StoredBaseline(KubeObject? ConfigMap, Baseline? Baseline, string? Damage = null);
