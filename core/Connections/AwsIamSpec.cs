using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Connections;

/// <summary>The parameters of Amazon MSK's IAM access control. Immutable.</summary>
public sealed record AwsIamSpec
{
    [Required, MaxLength(32), RegularExpression(AwsRegion.Pattern, ErrorMessage = "must be a region such as eu-west-1")]
    [Description("AWS region of the MSK cluster.")]
    public string Region { get; init; } = "";
}
