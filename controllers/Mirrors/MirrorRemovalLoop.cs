using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Mirrors;

namespace GitOpsKafka.Controllers.Mirrors;

/// <summary>Finalizes the KafkaMirrors that are being deleted.</summary>
internal sealed class MirrorRemovalLoop(MirrorRemover remover) : RemovalLoop(MirrorKind.Instance.Type, remover);
