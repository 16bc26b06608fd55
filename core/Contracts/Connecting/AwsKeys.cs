namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>An AWS access key. Immutable. Its string form contains no secret.</summary>
/// <param name="SessionToken">Null unless the key is temporary.</param>
public sealed record AwsKeys(string AccessKeyId, SensitiveText SecretAccessKey, SensitiveText? SessionToken = null);
