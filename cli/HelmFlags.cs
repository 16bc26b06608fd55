using System.CommandLine;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli;

/// <summary>
/// The Helm flags of <c>validate</c>, <c>plan</c> and <c>run</c>. They match <c>spec.helm</c> of a GitSource.
/// </summary>
/// <param name="valuesFileBase">What the path of a values file is relative to, for the help text.</param>
internal sealed class HelmFlags(Command command, string valuesFileBase = "the working directory")
{
    private readonly Option<string[]> _valuesFiles = command.AddOption<string[]>(
        SharedSwitches.HelmValuesFiles.Name,
        SharedSwitches.HelmValuesFiles.WithNote($"The paths are relative to {valuesFileBase}.").Help,
        SharedSwitches.HelmValuesFiles.ValueName!
    );

    private readonly Option<string?> _values = command.AddText(SharedSwitches.HelmValues);
    private readonly Option<string?> _releaseName = command.AddText(SharedSwitches.HelmReleaseName);
    private readonly Option<string?> _namespace = command.AddText(SharedSwitches.HelmNamespace);

    /// <exception cref="CommandException">A value is invalid.</exception>
    public HelmOptions Read()
    {
        var helm = new HelmOptions
        {
            Values = _values.Value,
            ReleaseName = _releaseName.Value,
            Namespace = _namespace.Value,
        };
        if (RenderOptionsValidator.Validate(helm).FirstOrDefault() is { } problem)
        {
            throw new CommandException(
                problem
                    .Replace("Helm:Values:", $"{_values.Name}:", StringComparison.Ordinal)
                    .Replace("Helm:ReleaseName:", $"{_releaseName.Name}:", StringComparison.Ordinal)
                    .Replace("Helm:Namespace:", $"{_namespace.Name}:", StringComparison.Ordinal)
            );
        }

        // These paths are checked when they are resolved, because they may be relative to the working directory.
        helm.ValuesFiles = _valuesFiles.Value is { Length: > 0 } files ? string.Join(',', files) : null;
        return helm;
    }
}
