using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules;

/// <summary>A resource as a watch last reported it. Immutable.</summary>
public sealed record CachedResource(KubeObject Object, Resource Resource);
