namespace GitOpsKafka.Reconciler.Feedback;

[OptionsValidator]
internal sealed partial class FeedbackOptionsValidator : IValidateOptions<FeedbackOptions>;
