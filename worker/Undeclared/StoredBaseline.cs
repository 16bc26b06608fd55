using GitOpsKafka.Platform.Kinds.Undeclared;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Controllers.Undeclared;

/// <summary>A baseline, with the ConfigMap from which it was read. Immutable.</summary>
/// <param name="ConfigMap">Null if it does not exist.</param>
/// <param name="Baseline">Null before the first scan, and if the ConfigMap is damaged.</param>
/// <param name="Damage">Why the ConfigMap cannot be read, or null.</param>
internal sealed record StoredBaseline(KubeObject? ConfigMap, Baseline? Baseline, string? Damage = null);
