using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Platform.Resources;

public sealed record JvmOptions
{
    [MaxLength(32), Description("Heap size (Xms and Xmx) as a Kubernetes quantity, for example 2Gi.")]
    public Quantity? Heap { get; init; }
}
