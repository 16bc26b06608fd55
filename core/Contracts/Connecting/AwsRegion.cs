namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>The name of an AWS region, such as <c>eu-west-1</c>.</summary>
public static class AwsRegion
{
    /// <summary>The regular expression of a region, in a manifest and in client properties.</summary>
    public const string Pattern = "^[a-z]+(-[a-z]+)+-[0-9]+$";
}
