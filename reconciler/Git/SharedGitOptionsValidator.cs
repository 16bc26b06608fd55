namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Validates the Git options of a reconciler that has no repository of its own. The limits still apply, because all
/// GitSource resources share them.
/// </summary>
internal sealed class SharedGitOptionsValidator : IValidateOptions<GitSourceOptions>
{
    public ValidateOptionsResult Validate(string? name, GitSourceOptions options)
    {
        var failures = new GitSourceOptionsValidator().Validate(name, options).Failures ?? [];
        var problems = failures.Where(failure => !failure.StartsWith("Url:", StringComparison.Ordinal)).ToList();
        if (!string.IsNullOrEmpty(options.Url))
            problems.Add("Url: must be empty if Reconciler:GitSourcesOnly is true: remove one of them");
        return problems.Count == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(problems);
    }
}
