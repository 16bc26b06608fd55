namespace GitOpsKafka.Reconciler.Git;

/// <summary>Validates each option against its data annotations. The implementation is source-generated.</summary>
[OptionsValidator]
internal sealed partial class GitSourceOptionsValidator : IValidateOptions<GitSourceOptions>;
