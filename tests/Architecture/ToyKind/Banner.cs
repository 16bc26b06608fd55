using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>A kind that exists only in these tests. Immutable.</summary>
[Description("A line of text on the notice board of a Kafka cluster.")]
internal sealed record Banner : Resource
{
    public const string KindName = "Banner";

    [Required]
    public BannerSpec Spec { get; init; } = new();

    public BannerStatus? Status { get; init; }

    public ResourceKey ClusterKey => ResourceKey.Of(KafkaCluster.KindName, Metadata.Namespace, Spec.ClusterRef.Name);
}

internal sealed record BannerSpec
{
    [Required, Description("The KafkaCluster that displays the banner. Immutable.")]
    public ObjectRef ClusterRef { get; init; } = new();

    [Required, MaxLength(80), Description("The text to display.")]
    public string Text { get; init; } = "";

    [MaxLength(20), Description("Each new value flashes the banner once.")]
    public string? Flash { get; init; }

    [DefaultValue(false), Description("If true, the banner cannot be deleted.")]
    public bool DeletionProtection { get; init; }
}

internal sealed record BannerStatus : ResourceStatus
{
    [Description("The text that the notice board displays.")]
    public string? Text { get; init; }

    [Description("How often the notice boards were viewed.")]
    public int? Views { get; init; }
}
