using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Groups;

/// <summary>The state of one attempt to apply a KafkaGroup. Not thread-safe.</summary>
internal sealed class GroupRun : ChangeRun
{
    public GroupRun(RunContext context, DesiredResource desired)
        : base(context, desired) =>
        ResumesWait =
            context.Resource.Live is { IsStatusCurrent: true } live
            && live.Annotation(MetadataKeys.DesiredHash) == desired.Hash
            && live.FindCondition("Ready")?.Reason == OffsetResetter.GroupActive;

    /// <summary>Whether the reset was already waiting. Earlier releases recorded that only in the status.</summary>
    public bool ResumesWait { get; }
}
