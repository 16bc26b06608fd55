using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using k8s.Exceptions;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Adapters.Hosting;

/// <summary>Runs a process from its command line.</summary>
public static class ProcessEntry
{
    /// <summary>Builds and runs the application, or prints the help.</summary>
    /// <returns>
    /// The exit code: 0 after a graceful shutdown, 1 if the process cannot run, and 2 if the configuration is invalid.
    /// All configuration errors are written to standard error.
    /// </returns>
    public static async Task<int> RunAsync(SwitchTable switches, string[] args, Func<WebApplication> createApplication)
    {
        if (SwitchTable.IsHelpRequested(args))
            return PrintAndReturn(Console.Out, switches.Help, exitCode: 0);
        if (switches.FindUsageError(args) is { } usageError)
            return PrintAndReturn(Console.Error, usageError, exitCode: 2);
        try
        {
            var application = createApplication();
            // Validate all options before any service is created. Otherwise the first service would report only its own
            // errors.
            application.Services.GetService<IStartupValidator>()?.Validate();
            await application.RunAsync();
            return 0;
        }
        catch (OptionsValidationException invalid)
        {
            return PrintFailures(switches, invalid.Failures);
        }
        catch (AggregateException aggregate)
            when (aggregate.InnerExceptions.All(inner => inner is OptionsValidationException))
        {
            return PrintFailures(
                switches,
                aggregate.InnerExceptions.Cast<OptionsValidationException>().SelectMany(invalid => invalid.Failures)
            );
        }
        catch (InvalidOperationException invalid) when (IsConversionFailure(invalid))
        {
            var hint = invalid.InnerException?.Message == GoDuration.Hint ? $": {GoDuration.Hint}" : "";
            return PrintAndReturn(Console.Error, invalid.Message.TrimEnd('.') + hint, exitCode: 2);
        }
        catch (KubeConfigException failure)
        {
            return PrintAndReturn(
                Console.Error,
                $"cannot load the kubeconfig: {failure.Message}; set KUBECONFIG or run the process in the cluster",
                exitCode: 1
            );
        }
        catch (SpoolException failure)
        {
            return PrintAndReturn(Console.Error, failure.Message, exitCode: 1);
        }
    }

    /// <summary>
    /// Returns whether a configuration value does not fit the type of its option. The binder has no exception type of
    /// its own for this, but its message names the key.
    /// </summary>
    private static bool IsConversionFailure(InvalidOperationException failure) =>
        failure.Source == typeof(ConfigurationBinder).Assembly.GetName().Name;

    private static int PrintFailures(SwitchTable switches, IEnumerable<string> failures) =>
        PrintAndReturn(
            Console.Error,
            string.Join(Environment.NewLine, failures.Select(switches.WithRemedy)),
            exitCode: 2
        );

    private static int PrintAndReturn(TextWriter output, string text, int exitCode)
    {
        output.WriteLine(text);
        return exitCode;
    }
}
