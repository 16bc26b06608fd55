using k8s.Exceptions;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>Runs a process from its command line.</summary>
public static class ProcessEntry
{
    /// <summary>Builds and runs the application, or prints the help.</summary>
    /// <returns>
    /// The exit code: 0 after a graceful shutdown, 1 if the process cannot run, and 2 if the configuration is invalid.
    /// All configuration errors are written to standard error.
    /// </returns>
    /// <param name="mapRoutes">Maps the routes that need valid options; null if there are none.</param>
    public static async Task<int> RunAsync(
        SwitchTable switches,
        string[] args,
        Func<WebApplication> createApplication,
        Action<WebApplication>? mapRoutes = null
    )
    {
        if (SwitchTable.IsHelpRequested(args))
            return PrintAndReturn(Console.Out, switches.Help, exitCode: 0);
        if (switches.FindUsageError(args) is { } usageError)
            return PrintAndReturn(Console.Error, usageError, exitCode: 2);
        try
        {
            var application = createApplication();
            foreach (var ignored in CheckSettings(application, switches))
                application.Logger.SettingIgnored(ignored.Key, ignored.Reason);
            await application.Services.ValidateOptionsAsync(CancellationToken.None);
            mapRoutes?.Invoke(application);
            await application.RunAsync();
            return 0;
        }
        catch (Exception invalid) when (DescribeInvalidSettings(invalid, switches) is { } problems)
        {
            return PrintAndReturn(Console.Error, problems, exitCode: 2);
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
    /// Validates all options. Call it before any service is created, which would report only its own errors.
    /// </summary>
    public static Task ValidateOptionsAsync(this IServiceProvider services, CancellationToken cancellationToken) =>
        services.GetService<IAsyncStartupValidator>()?.ValidateAsync(cancellationToken) ?? Task.CompletedTask;

    /// <summary>Returns the keys that are set but have no effect in an application with these components.</summary>
    /// <exception cref="OptionsValidationException">A key is unknown.</exception>
    internal static IEnumerable<IgnoredSetting> CheckSettings(
        WebApplication application,
        params IEnumerable<SwitchTable> tables
    )
    {
        var keys = new ConfigurationKeys(tables);
        if (keys.FindUnknown((IConfigurationRoot)application.Configuration).ToList() is { Count: > 0 } unknown)
            throw new OptionsValidationException(Options.DefaultName, typeof(ConfigurationKeys), unknown);
        return keys.FindLookalikes(application.Configuration)
            .Concat(application.Services.GetServices<IgnoredSetting>());
    }

    /// <summary>Returns a line for each invalid option, or null if the exception has another cause.</summary>
    internal static string? DescribeInvalidSettings(Exception exception, SwitchTable switches)
    {
        if (exception is InvalidOperationException invalid && IsConversionFailure(invalid))
            return invalid.InnerException is FormatException format
                ? $"{invalid.Message.TrimEnd('.')}: {format.Message}"
                : invalid.Message;

        IReadOnlyList<Exception> causes = exception is AggregateException aggregate
            ? aggregate.InnerExceptions
            : [exception];
        if (!causes.All(cause => cause is OptionsValidationException))
            return null;
        var failures = causes
            .Cast<OptionsValidationException>()
            .SelectMany(cause => cause.Failures, (cause, failure) => switches.WithRemedy(cause.OptionsType, failure));
        return string.Join(Environment.NewLine, failures);
    }

    /// <summary>
    /// Returns whether a configuration value does not fit the type of its option. The binder has no exception type of
    /// its own for this, but its message names the key.
    /// </summary>
    private static bool IsConversionFailure(InvalidOperationException failure) =>
        failure.Source == typeof(ConfigurationBinder).Assembly.GetName().Name;

    private static int PrintAndReturn(TextWriter output, string text, int exitCode)
    {
        output.WriteLine(text);
        return exitCode;
    }
}
