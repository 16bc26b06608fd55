namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>Validates each option against its data annotations. The implementation is source-generated.</summary>
[OptionsValidator]
internal sealed partial class HookOptionsValidator : IValidateOptions<HookOptions>;
