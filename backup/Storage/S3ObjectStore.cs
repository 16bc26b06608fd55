using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.Credentials;
using Amazon.S3;
using Amazon.S3.Model;
using S3Location = GitOpsKafka.Core.BackupProtocol.S3Location;

namespace GitOpsKafka.Backup.Storage;

/// <summary>A prefix in a bucket of Amazon S3 or a compatible server. Thread-safe.</summary>
internal sealed class S3ObjectStore : IObjectStore
{
    /// <summary>The limit on one operation with its retries. It lets a full pack upload at 140 KiB/s.</summary>
    public static readonly TimeSpan OperationTimeout = TimeSpan.FromMinutes(2);

    private readonly S3Location _location;
    private readonly TimeProvider _time;
    private readonly string _prefix;
    private readonly bool _usesTls;
    private readonly FileCredentials? _accessKey;
    private readonly S3HttpClients _http;
    private readonly Lazy<AmazonS3Client> _client;
    private volatile bool _sendsDigest;

    /// <param name="retries">How often the SDK repeats a request after a transient failure.</param>
    public S3ObjectStore(S3Location location, TimeProvider time, int retries = 2)
    {
        Validate(location);
        _location = location;
        _time = time;
        var prefix = location.Prefix.Trim('/');
        _prefix = prefix.Length == 0 ? "" : prefix + "/";
        _usesTls = location.Endpoint?.StartsWith("http:", StringComparison.OrdinalIgnoreCase) != true;
        if (location is { AccessKeyIdFile: { } idFile, SecretAccessKeyFile: { } secretFile })
            _accessKey = new FileCredentials(idFile, secretFile);
        _http = new S3HttpClients(location.CaFile, new GoogleStorageHandler(GetCredentialsAsync, time));

        // The SDK may search for a region and credentials here. A failed search is repeated by the next operation.
        _client = new Lazy<AmazonS3Client>(() => CreateClient(retries), LazyThreadSafetyMode.PublicationOnly);
        Location = $"s3://{location.Bucket}/{prefix}".TrimEnd('/');
    }

    public string Location { get; }

    public Task<bool> CreateAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken) =>
        WriteAsync(key, content, ifNoneMatch: "*", cancellationToken);

    public Task PutAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken) =>
        WriteAsync(key, content, ifNoneMatch: null, cancellationToken);

    public Task<byte[]?> GetAsync(string key, CancellationToken cancellationToken) =>
        RunAsync<byte[]?>(
            $"read {Location}/{key}",
            async token =>
            {
                using var response = await GetObjectAsync(key, range: null, token);
                if (response is null)
                    return null;
                using var content = new MemoryStream();
                await response.ResponseStream.CopyToAsync(content, token);
                return content.ToArray();
            },
            cancellationToken
        );

    public Task<int?> ReadAsync(string key, long position, Memory<byte> buffer, CancellationToken cancellationToken) =>
        RunAsync<int?>(
            $"read {Location}/{key}",
            async token =>
            {
                try
                {
                    var range = new ByteRange(position, position + buffer.Length - 1);
                    using var response = await GetObjectAsync(key, range, token);
                    if (response is null)
                        return null;
                    if (position > 0 && response.HttpStatusCode != HttpStatusCode.PartialContent)
                    {
                        throw new BackupException(
                            BackupReasons.StorageUnsupported,
                            $"{Location} ignored a Range header. Use a server or proxy that supports ranged reads."
                        );
                    }

                    var body = response.ResponseStream;
                    return await body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, token);
                }
                catch (AmazonS3Exception error) when (error.StatusCode == HttpStatusCode.RequestedRangeNotSatisfiable)
                {
                    return 0;
                }
            },
            cancellationToken
        );

    public async IAsyncEnumerable<StoredObject> ListAsync(
        string folder,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var request = new ListObjectsV2Request { BucketName = _location.Bucket, Prefix = _prefix + folder };
        var previous = "";
        do
        {
            var page = await RunAsync(
                $"list {Location}/{folder}",
                token => _client.Value.ListObjectsV2Async(request, token),
                cancellationToken
            );
            foreach (var item in (page.S3Objects ?? []).OrderBy(item => item.Key, StringComparer.Ordinal))
            {
                // Retention merges listings by key, so it must not act on one that is out of order.
                if (string.CompareOrdinal(item.Key, previous) < 0)
                {
                    throw new BackupException(
                        BackupReasons.StorageUnsupported,
                        $"{Location} does not list keys in order. Use a general purpose bucket."
                    );
                }

                previous = item.Key;
                if (!item.Key.EndsWith('/'))
                {
                    DateTimeOffset? modifiedAt = item.LastModified?.ToUniversalTime();
                    yield return new StoredObject(item.Key[_prefix.Length..], item.Size ?? 0)
                    {
                        ModifiedAt = modifiedAt,
                    };
                }
            }

            request.ContinuationToken = page.IsTruncated == true ? page.NextContinuationToken : null;
        } while (request.ContinuationToken is not null);
    }

    public Task DeleteAsync(string key, CancellationToken cancellationToken) =>
        RunAsync(
            $"delete {Location}/{key}",
            async token =>
            {
                try
                {
                    await _client.Value.DeleteObjectAsync(_location.Bucket, _prefix + key, token);
                    return true;
                }
                catch (AmazonS3Exception error) when (IsMissingKey(error))
                {
                    return false;
                }
            },
            cancellationToken
        );

    public void Dispose()
    {
        if (_client.IsValueCreated)
            _client.Value.Dispose();
        _http.Dispose();
    }

    private static void Validate(S3Location location)
    {
        if (location.Endpoint is not null && !IsPlainHttpUrl(location.Endpoint))
        {
            // The message omits the value, which may contain a password.
            throw new BackupException(
                BackupReasons.StorageUnsupported,
                "The S3 endpoint is invalid. Use a URL such as https://s3.example.com, without credentials or a query."
            );
        }

        if (location.Bucket.Length == 0 || location.Prefix.Split('/').Any(part => part is "." or ".."))
        {
            throw new BackupException(
                BackupReasons.StorageUnsupported,
                "The S3 location is invalid. Name a bucket, and use a prefix without the segments . and .. in it."
            );
        }

        if ((location.AccessKeyIdFile is null) != (location.SecretAccessKeyFile is null))
        {
            throw new BackupException(
                BackupReasons.StorageAccessDenied,
                "The S3 credentials are incomplete. Provide both the access key ID and the secret access key."
            );
        }
    }

    private static bool IsPlainHttpUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", UserInfo: "", Query: "" };

    // Any other 404 comes from a missing bucket or a wrong endpoint, and must not look like a missing object.
    private static bool IsMissingKey(AmazonS3Exception error) => error.ErrorCode == "NoSuchKey";

    private AmazonS3Client CreateClient(int retries)
    {
        var config = new AmazonS3Config
        {
            ForcePathStyle = _location.ForcePathStyle ?? _location.Endpoint is not null,
            HttpClientFactory = _http,
            MaxErrorRetry = retries,
            // The default of 8 KiB costs two thousand system calls for each pack, here and in the server.
            BufferSize = 256 * 1024,
            // Many compatible servers reject the CRC headers and trailers that the SDK sends by default. The format
            // has its own hashes.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
        };
        if (_location.Endpoint is not null)
        {
            config.ServiceURL = _location.Endpoint;
            config.AuthenticationRegion = _location.Region ?? "us-east-1";
        }
        else if (_location.Region is not null)
        {
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(_location.Region);
        }
        else if (config.RegionEndpoint is null && config.ServiceURL is null)
        {
            throw new BackupException(
                BackupReasons.StorageUnavailable,
                $"The region of {Location} is unknown. Set the region, or the endpoint of a compatible server."
            );
        }

        return _accessKey is null ? new AmazonS3Client(config) : new AmazonS3Client(_accessKey, config);
    }

    private async Task<ImmutableCredentials> GetCredentialsAsync()
    {
        var source = _accessKey ?? await DefaultAWSCredentialsIdentityResolver.GetCredentialsAsync();
        return await source.GetCredentialsAsync();
    }

    private Task<bool> WriteAsync(
        string key,
        ReadOnlyMemory<byte> content,
        string? ifNoneMatch,
        CancellationToken cancellationToken
    ) =>
        RunAsync(
            $"write {Location}/{key}",
            async token =>
            {
                var sendsDigest = _sendsDigest;
                try
                {
                    return await PutObjectAsync(key, content, ifNoneMatch, sendsDigest, token);
                }
                catch (AmazonS3Exception error) when (!sendsDigest && MayRequireDigest(error))
                {
                    var isWritten = await PutObjectAsync(key, content, ifNoneMatch, sendsDigest: true, token);
                    _sendsDigest = true;
                    return isWritten;
                }
            },
            cancellationToken
        );

    /// <summary>
    /// A bucket with Object Lock rejects an upload without a digest. Other buckets get none, because it costs CPU
    /// time. Source: https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutObject.html.
    /// </summary>
    private static bool MayRequireDigest(AmazonS3Exception error) =>
        error.ErrorCode is "InvalidRequest" or "MissingContentMD5" or "InvalidDigest";

    [SuppressMessage("Security", "CA5351", Justification = "S3 defines this header, and no security depends on it.")]
    private async Task<bool> PutObjectAsync(
        string key,
        ReadOnlyMemory<byte> content,
        string? ifNoneMatch,
        bool sendsDigest,
        CancellationToken cancellationToken
    )
    {
        if (!MemoryMarshal.TryGetArray(content, out var bytes))
            bytes = content.ToArray();
        using var body = new MemoryStream(bytes.Array!, bytes.Offset, bytes.Count, writable: false);
        var request = new PutObjectRequest
        {
            BucketName = _location.Bucket,
            Key = _prefix + key,
            InputStream = body,
            ContentType = "application/octet-stream",
            IfNoneMatch = ifNoneMatch,
            UseChunkEncoding = false,
            // TLS already protects the body, so a second pass of SHA-256 would only cost CPU time.
            DisablePayloadSigning = _usesTls,
        };
        if (_location.ServerSideEncryption is not null || _location.KmsKeyId is not null)
        {
            request.ServerSideEncryptionMethod = _location.ServerSideEncryption ?? "aws:kms";
            request.ServerSideEncryptionKeyManagementServiceKeyId = _location.KmsKeyId;
        }

        if (sendsDigest)
            request.MD5Digest = Convert.ToBase64String(MD5.HashData(content.Span));
        try
        {
            await _client.Value.PutObjectAsync(request, cancellationToken);
            return true;
        }
        catch (AmazonS3Exception error) when (error.StatusCode == HttpStatusCode.PreconditionFailed)
        {
            return false;
        }
    }

    private async Task<GetObjectResponse?> GetObjectAsync(
        string key,
        ByteRange? range,
        CancellationToken cancellationToken
    )
    {
        var request = new GetObjectRequest
        {
            BucketName = _location.Bucket,
            Key = _prefix + key,
            ByteRange = range,
        };
        try
        {
            return await _client.Value.GetObjectAsync(request, cancellationToken);
        }
        catch (AmazonS3Exception error) when (IsMissingKey(error))
        {
            return null;
        }
    }

    private async Task<T> RunAsync<T>(
        string action,
        Func<CancellationToken, Task<T>> operation,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(OperationTimeout, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            return await operation(linked.Token);
        }
        catch (Exception exception) when (exception is not (BackupException or OutOfMemoryException))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!timeout.IsCancellationRequested)
                throw S3Failures.Describe(action, _location, exception);
            throw new BackupException(
                BackupReasons.StorageUnavailable,
                $"Failed to {action}: {S3Failures.ServerOf(_location)} did not respond within "
                    + $"{OperationTimeout.TotalSeconds:0} seconds. Check the network and the server.",
                exception
            );
        }
    }
}
