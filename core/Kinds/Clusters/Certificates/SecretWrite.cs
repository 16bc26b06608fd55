namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>A Secret to write. Immutable. Its string form shows only the object key of the Secret.</summary>
/// <param name="Secret">
/// The Secret. If it exists, it carries the resource version that the plan was based on, so the write fails after a
/// concurrent update.
/// </param>
/// <param name="IsNew">
/// Whether the Secret must not exist yet. If two workers generate a CA concurrently, one write must fail.
/// </param>
public sealed record SecretWrite(KubeObject Secret, bool IsNew);
