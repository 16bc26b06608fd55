using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Platform.Connections;

/// <summary>The parameters of Amazon MSK's IAM access control. Immutable.</summary>
public sealed record AwsIamSpec
{
    public const string RegionPattern = "^[a-z]+(-[a-z]+)+-[0-9]+$";

    [Required, MaxLength(32), RegularExpression(RegionPattern, ErrorMessage = "must be a region such as eu-west-1")]
    [Description("AWS region of the MSK cluster.")]
    public string Region { get; init; } = "";
}
